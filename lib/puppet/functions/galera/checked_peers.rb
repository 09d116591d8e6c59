# frozen_string_literal: true

# Checks the names in a rule of the orchestrator, which would not start with an invalid regular expression.
#
# @api private
Puppet::Functions.create_function(:'galera::checked_peers') do
  # @param peers Certnames, patterns, and regular expressions between slashes.
  # @param place What the error calls the list.
  # @param certname With it, only the entries that match it are returned.
  # @return [Array[String]] The list, with certnames and patterns in lower case.
  dispatch :checked_peers do
    param 'Array[String]', :peers
    param 'String', :place
    optional_param 'String', :certname
  end

  def checked_peers(peers, place, certname = nil)
    all = peers.map { |peer| expression(peer, place) ? peer : peer.downcase }
    return all unless certname

    all.select { |peer| expression(peer, place)&.match?(certname) || File.fnmatch?(peer, certname) }
  end

  def expression(peer, place)
    peer[%r{\A/(.+)/\z}, 1]&.then { |source| /\A(?:#{source})\z/ }
  rescue RegexpError
    raise ArgumentError, "#{peer} in #{place} is no valid regular expression. Write a pattern such as " \
                         "'*.example.com' without slashes"
  end
end
