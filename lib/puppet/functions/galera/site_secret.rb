# frozen_string_literal: true

# Returns an entry of the site's `repository` that is or may hold a secret. A node of another cluster gets none of these
# secrets, and a repository gets no credentials for another kind of storage.
#
# @api private
Puppet::Functions.create_function(:'galera::site_secret', Puppet::Functions::InternalFunction) do
  # @param name The entry.
  # @param cluster The title of the cluster that needs it.
  # @param repository The URL of its repository.
  # @return [Any]
  dispatch :site_secret do
    scope_param
    param 'String[1]', :name
    param 'Any', :cluster
    optional_param 'Any', :repository
  end

  def site_secret(scope, name, cluster, repository = nil)
    kind = name[/\A(s3|sftp)_/, 1]
    return if kind && !repository.to_s.start_with?("#{kind}:")

    value = call_function_with_scope(scope, 'galera::site', name, ({} if name == 'rclone_options'))
    call_function_with_scope(scope, 'galera::site', 'cluster', '') == cluster ? value : public_part(name, value)
  end

  def public_part(name, value)
    case name
    when 's3_proxy' then value if value.respond_to?(:unwrap) && !value.unwrap.to_s.include?('@')
    when 'rclone_options'
      value.reject { |option, one| one.respond_to?(:unwrap) || option.match?(/(key(-base64|-pem)?|pass|token)\z/) }
    end
  end
end
