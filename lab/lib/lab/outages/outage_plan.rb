# frozen_string_literal: true

require_relative '../site/example_setup'
require_relative 'pair'

module Lab
  # Draws outages or pairs. Each depends only on the seed and its number, and so do its cluster's settings.
  class OutagePlan
    OUTAGES_PER_SETUP = 5

    # `production`: the class of the pairs' setup
    def initialize(seed, platforms = {}, production: ExampleSetup)
      @production = production
      @seed = seed
      @platforms = platforms
    end

    def outages(numbers, members: Scenario::MEMBERS, circumstances: Outage::CIRCUMSTANCES)
      setups = Hash.new do |all, at|
        all[at] = OutageSetup.new(Settings.member_names(members), random('setup', at), @platforms)
      end
      numbers.map do |number|
        Outage.new(number, setups[(number - 1) / OUTAGES_PER_SETUP], random('outage', number),
                   deal(circumstances, number))
      end
    end

    def pairs(numbers, names = Pair.shuffled(random('pairs')))
      setup = @production.new(@platforms)
      numbers.map { |number| Pair.new(number, setup, names.rotate(number - 1).first) }
    end

    private

    def random(*purpose)
      Random.new(Digest::SHA256.hexdigest([@seed, *purpose].join(' ')).to_i(16))
    end

    # As from a deck of cards: each comes once before any comes again.
    def deal(circumstances, number)
      deck, card = (number - 1).divmod(circumstances.length)
      circumstances.shuffle(random: random('circumstances', deck))[card]
    end
  end
end
