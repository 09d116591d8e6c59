# frozen_string_literal: true

module Sites
  # A value that a site has set, in the form in which a catalog would hold it. +name+ says what it was set for, such as
  # galera::backup::keep. Most values contain a +number+ that no other value of the site has. One that cannot, such as
  # a Boolean, is recognised only under a key with its parameter's name.
  Mark = Struct.new(:name, :value, :number) do
    def key
      name[/[\w-]+\z/]
    end

    def in?(text)
      value.is_a?(String) ? text.include?(value) : text.match?(/\b#{value}[a-zA-Z]?\b/)
    end
  end
end
