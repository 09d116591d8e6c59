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
    missing = { 'key' => scope['key'] }.merge(needed(scope)).reject { |_, value| plain(value) }.keys
    return check_folder(scope, caller_name) if missing.empty?

    raise ArgumentError,
          "#{caller_name} with the repository #{scope['repository']} needs #{missing.join(', ')}#{hint(scope)}"
  end

  # A site's `convert_to` makes a null Sensitive, too.
  def plain(value)
    value.respond_to?(:unwrap) ? value.unwrap : value
  end

  def hint(scope)
    title = call_function_with_scope(scope, 'galera::site', 'cluster', scope['cluster'])
    return if title == scope['cluster']

    ". The secrets of galera::site are for cluster '#{title}'; to share one, pass it as key => galera::site('key')"
  end

  # Without `url`, the credentials of a remote storage would go unused, and the backups to the member's own disk.
  def check_folder(scope, caller_name)
    site = ->(name) { call_function_with_scope(scope, 'galera::site', name) }
    return if scope['repository'] != '/var/backups/galera' || names_repository?(scope) || site.call('repository')

    name = %w[s3_secret_access_key sftp_private_key sftp_password].find { |one| plain(scope[one] || site.call(one)) }
    return unless name

    raise ArgumentError, "#{caller_name} on #{scope.compiler.node.name} has #{name}, but uses the local folder " \
                         "#{scope['repository']}. Set its repository, also if you mean that folder, or 'url' in " \
                         "that of galera::site, such as 's3://bucket/prefix'"
  end

  # In the manifest, or for a class in Hiera
  def names_repository?(scope)
    return true if scope.resource.parameters[:repository]&.line

    scope.resource.class? &&
      call_function_with_scope(scope, 'lookup', "#{scope['name']}::repository", { 'default_value' => nil })
  end

  def needed(scope)
    case scope['repository']
    when /\As3:/ then %w[s3_endpoint s3_access_key_id s3_secret_access_key].to_h { |name| [name, scope[name]] }
    when /\Asftp:/
      { 'sftp_host_keys' => call_function('galera::host_keys', scope['sftp_host_keys']).first,
        'sftp_private_key or sftp_password' => plain(scope['sftp_private_key']) || scope['sftp_password'] }
    else {}
    end
  end
end
