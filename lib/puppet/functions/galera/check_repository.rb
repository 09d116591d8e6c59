# frozen_string_literal: true

# Fails unless the calling class or defined type has all parameters that its kind of repository needs.
#
# @api private
Puppet::Functions.create_function(:'galera::check_repository', Puppet::Functions::InternalFunction) do
  # @param caller_name What the error calls it.
  # @return [Undef]
  dispatch :check_repository do
    scope_param
    param 'String', :caller_name
  end

  def check_repository(scope, caller_name)
    missing = { 'key' => scope['key'] }.merge(needed(scope)).select { |_, value| value.nil? }.keys
    return if missing.empty?

    raise ArgumentError, "#{caller_name} with the repository #{scope['repository']} needs #{missing.join(', ')}"
  end

  def needed(scope)
    case scope['repository']
    when /\As3:/ then %w[s3_endpoint s3_access_key_id s3_secret_access_key].to_h { |name| [name, scope[name]] }
    when /\Asftp:/
      { 'sftp_host_keys' => call_function('galera::host_keys', scope['sftp_host_keys']).first,
        'sftp_private_key or sftp_password' => scope['sftp_private_key'] || scope['sftp_password'] }
    else {}
    end
  end
end
