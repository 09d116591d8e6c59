# frozen_string_literal: true

# Writes a value as JSON, the way the plan engine reads it: other types use Puppet's rich data format.
Puppet::Functions.create_function(:'galera::to_json') do
  # @param value The value. A `Sensitive` one is written in clear text, so keep the result out of logs.
  # @return [String] One line of JSON.
  # @example
  #   galera::to_json({ 'cluster_size' => 3 })
  dispatch :to_json do
    param 'Any', :value
    return_type 'String'
  end

  def to_json(value)
    call_function('galera::library', 'plan/shared/rich_data').dump(value)
  end
end
