# frozen_string_literal: true

# Signs the permission of a node to join a cluster, with the Puppet key of the server that compiles its catalog. The
# orchestrator rejects nodes without it; a certificate of the CA is not enough.
#
# The certname comes from the node's verified certificate (`$trusted`), so a node cannot get it for another one.
Puppet::Functions.create_function(:'galera::admission', Puppet::Functions::InternalFunction) do
  # @param cluster The title of the cluster.
  # @param resource The reference of the node's process.
  # @return [Optional[String]] A JSON Web Signature. Undef, with a warning, if it cannot be signed: the node is
  #   not authenticated, or the compiler has no certificate (as in tests of manifests).
  # @example A member of cluster_1
  #   galera::admission('cluster_1', 'Galera::Host[cluster_member]')
  dispatch :admission do
    scope_param
    param 'String[1]', :cluster
    param 'String[1]', :resource
    return_type 'Optional[String[1]]'
  end

  def admission(scope, cluster, resource)
    trusted = scope.lookupvar('trusted') || {}
    return without('the node is not authenticated', resource) unless trusted['authenticated']

    process = { 'certname' => trusted['certname'], 'cluster' => cluster, 'resource' => resource }
    call_function('galera::library', 'plan/compiler/admission').sign_by(signer, process)
  rescue SystemCallError, ArgumentError => e
    without("#{Puppet[:certname]} has no key and certificate to sign it with (#{e.message})", resource)
  end

  # With the compiler's own key and certificate.
  def signer
    library = Puppet::Util::Platform.jruby_fips? ? 'plan/compiler/java_signer' : 'plan/compiler/openssl_signer'
    call_function('galera::library', library).read(File.read(Puppet[:hostprivkey]), File.read(Puppet[:hostcert]))
  end

  def without(why, resource)
    Puppet.warning("#{resource} gets no admission to its cluster: #{why}")
    nil
  end
end
