# frozen_string_literal: true

# Checks the parameter `accept`. Its error names the nearest code, where that of the data type would list them all.
#
# @api private
Puppet::Functions.create_function(:'galera::check_accepted') do
  # @param entries Each must be a `Galera::Accepted_check`.
  # @return [Any]
  dispatch :check_accepted do
    param 'Array[Hash]', :entries
  end

  def check_accepted(entries)
    codes = type('Galera::Acceptable_check').resolved_type.values
    unknown = (entries.map { |entry| entry['code'].to_s } - codes).first
    raise ArgumentError, "'accept' of galera::cluster: #{complaint(unknown, codes)}" if unknown

    wanted = type('Array[Galera::Accepted_check]')
    Puppet::Pops::Types::TypeAsserter.assert_instance_of("parameter 'accept'", wanted, entries)
  end

  def complaint(code, codes)
    return "the code '#{code}' cannot be accepted" if type('Galera::Required_check').instance?(code)

    require 'rubygems/text'
    text = Object.new.extend(Gem::Text)
    nearest = codes.min_by { |known| text.levenshtein_distance(known, code[0, 100]) }
    "there is no code '#{code}'; did you mean '#{nearest}'?"
  end

  def type(name)
    Puppet::Pops::Types::TypeParser.singleton.parse(name, loader)
  end
end
