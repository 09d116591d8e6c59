# frozen_string_literal: true

module Sites
  # The choices of one seed. Avoids Array#sample and #shuffle, whose use of the numbers Ruby may change.
  class Dice
    def initialize(seed)
      @random = Random.new(seed)
    end

    def chance(probability)
      @random.rand < probability
    end

    def within(range)
      range.min + @random.rand(range.size)
    end

    def pick(choices)
      choices.fetch(@random.rand(choices.size))
    end

    # Of an array or a hash.
    def some(all, probability = 0.5)
      all.select { chance(probability) }
    end
  end
end
