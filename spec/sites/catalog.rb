# frozen_string_literal: true

require 'json'

module Sites
  # A compiled catalog as a flat list of values, each with its place.
  class Catalog
    # +path+: the parameter, the keys within it and, in a text of several lines, the first word of the line. It has no
    # positions, so that lines and elements of arrays may move. An agent applies no classes and defined types.
    Place = Struct.new(:type, :title, :path, :applied) do
      def to_s
        "#{type}[#{title}] #{path.join('.')}"
      end
    end
    Leaf = Struct.new(:place, :value, :sensitive)

    # Relationships only repeat titles, and a bundle is the source of the module's plans.
    IGNORED = %w[before bundle notify require subscribe].freeze
    NUMBER = /\d{3,}/.freeze

    def initialize(resources)
      @leaves = []
      resources.each do |resource|
        add(Place.new(*resource.values_at(:type, :title), [], resource[:applied]),
            resource[:parameters].merge('title' => resource[:title]), false)
      end
    end

    # The leaves that hold each of the marks.
    def find(marks)
      numbered = marks.select(&:number).group_by { |mark| mark.number.to_s }
      named = marks.reject(&:number).group_by(&:key)
      @leaves.each_with_object(marks.to_h { |mark| [mark, []] }) do |leaf, found|
        named[leaf.place.path.last]&.each { |mark| found[mark] |= [leaf] if mark.value == leaf.value }
        find_numbered(leaf, numbered) { |mark, line| found[mark] << line }
      end
    end

    def at(place)
      of_resource(place).flat_map { |leaf| lines(leaf) }.select { |leaf| leaf.place == place }
    end

    def resource?(place)
      of_resource(place).any?
    end

    private

    def of_resource(place)
      @leaves.select { |leaf| leaf.place.title == place.title && leaf.place.type == place.type }
    end

    def find_numbered(leaf, numbered)
      marks = numbered.values_at(*leaf.value.to_s.scan(NUMBER).uniq).compact.flatten(1)
      return if marks.empty?

      lines(leaf).product(marks) { |line, mark| yield mark, line if mark.in?(line.value.to_s) }
    end

    def add(place, value, sensitive)
      case value
      when Array then value.each { |inner| add(place, inner, sensitive) }
      when Hash then add_entries(place, value, sensitive)
      when /\A\{\s*".*\}\s*\z/m then add(place, JSON.parse(value), sensitive)
      else @leaves << Leaf.new(place, value, sensitive) unless value.nil?
      end
    end

    def add_entries(place, entries, sensitive)
      return add(place, entries[:sensitive], true) if entries.key?(:sensitive)

      entries.each { |key, value| add(below(place, key), value, sensitive) unless IGNORED.include?(key) }
    end

    def lines(leaf)
      return [leaf] unless leaf.value.is_a?(String) && leaf.value.chomp.include?("\n")

      leaf.value.lines.map(&:strip).grep_v(/\A#/).map do |line|
        Leaf.new(below(leaf.place, line[/\w[\w-]*/].to_s), line, leaf.sensitive)
      end
    end

    def below(place, key)
      Place.new(place.type, place.title, [*place.path, key], place.applied)
    end
  end
end
