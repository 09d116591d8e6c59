# frozen_string_literal: true

require_relative 'catalog'

module Sites
  # +summary+ is the same for the same difference in any site, and +detail+ has the values of this one.
  Finding = Struct.new(:summary, :detail)

  # What a node loses between the results of two compilers.
  class Comparison
    def initialize(marks, old, new)
      @marks = marks.uniq
      @old = old
      @new = new
    end

    def findings
      return [] if @old[:error]
      return [Finding.new("refused: #{general(reason)}", @new[:error])] if @new[:error]

      @catalog = Catalog.new(@new[:resources])
      after = @catalog.find(@marks)
      Catalog.new(@old[:resources]).find(@marks).flat_map do |mark, before|
        losses(mark, applied(before), applied(after[mark])) + exposures(mark, before, after[mark])
      end.uniq(&:summary)
    end

    private

    def applied(leaves)
      leaves.select { |leaf| leaf.place.applied }
    end

    def losses(mark, before, after)
      before.reject { |leaf| kept?(mark, leaf, after) }.filter_map do |leaf|
        now = @catalog.at(leaf.place).map(&:value)
        if now.empty?
          finding('vanished', mark, leaf, "#{leaf.value.inspect} is gone") unless moved?(leaf.place, before, after)
        else
          finding('changed', mark, leaf, "#{leaf.value.inspect} became #{now.map(&:inspect).join(', ')}")
        end
      end
    end

    # The module may change the text around a value, but not add to one that stood alone.
    def kept?(mark, leaf, after)
      after.any? { |now| now.place == leaf.place && (leaf.value != mark.value || now.value == mark.value) }
    end

    # The place is gone. That is a refactoring if the value has a new place, or if the module has dropped one of
    # several resources that use it in the same way.
    def moved?(place, before, after)
      places = after.map(&:place)
      return true if (places - before.map(&:place)).any?

      !@catalog.resource?(place) && places.any? { |other| other.type == place.type && other.path == place.path }
    end

    def exposures(mark, before, after)
      hidden, open = before.partition(&:sensitive).map { |leaves| leaves.map(&:place) }
      return [] if hidden.empty?

      after.reject(&:sensitive).select { |leaf| open.empty? || (hidden - open).include?(leaf.place) }
           .map { |leaf| finding('exposed', mark, leaf, "#{leaf.value.inspect} is no longer Sensitive") }
    end

    def finding(kind, mark, leaf, detail)
      Finding.new("#{kind}: #{mark.name} in #{general(leaf.place.to_s)}", "#{leaf.place}: #{detail}")
    end

    def reason
      @new[:error].gsub(/ \((file|line): [^)]*\)/, '').gsub(/\s+/, ' ')
    end

    # Without the values of this site.
    def general(text)
      own = @marks.select(&:number).map { |mark| mark.value.to_s }.select { |value| text.include?(value) }
      text.gsub(Regexp.union(own.sort_by { |value| -value.size }), '*')
    end
  end
end
