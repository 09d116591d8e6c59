# frozen_string_literal: true

# Fails the compilation if the module is a source checkout and not a release: without the programs and the
# native library no node can do anything with the catalog. Tests of manifests compile with the source, too.
#
# @api private
Puppet::Functions.create_function(:'galera::require_release', Puppet::Functions::InternalFunction) do
  # @return [Undef]
  # @example
  #   galera::require_release()
  dispatch :require_release do
    scope_param
  end

  def require_release(scope)
    directory = scope.environment.module('galera')&.path
    return unless directory && for_a_node? && source?(directory)

    raise Puppet::Error, "the module galera in #{directory} is a source checkout, not a release: it has neither the " \
                         "programs nor the native library. Use the release branch in the Puppetfile: mod 'galera', " \
                         "git: 'URL', ref: 'release'. tools/release-branch builds and pushes it"
  end

  # On a Puppet Server, and by `puppet catalog compile` and `puppet apply`. In tests Puppet is a library.
  def for_a_node?
    Puppet.run_mode.server? || Puppet[:name].to_s == 'apply'
  end

  # One in which the native parts were put in place is as good as a release.
  def source?(directory)
    File.exist?(File.join(directory, 'native/CMakeLists.txt')) &&
      %w[files/bin lib/puppet_x/galera/native].none? { |part| File.exist?(File.join(directory, part)) }
  end
end
