# frozen_string_literal: true

# The length of a duration that `galera::checked` has returned.
#
# @api private
Puppet::Functions.create_function(:'galera::seconds') do
  # @param duration Such as `30d`.
  # @return [Integer]
  dispatch :seconds do
    param 'String', :duration
  end

  def seconds(duration)
    units = { 'm' => 60, 'h' => 3600, 'd' => 86_400, 'w' => 7 * 86_400, 'y' => 366 * 86_400 }
    duration.to_i * units.fetch(duration[-1])
  end
end
