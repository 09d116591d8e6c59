# frozen_string_literal: true

# The copies of the module's classes that its functions use while a catalog is compiled.
module CompilerLibrary
  def self.checker
    @checker ||= begin
      path = File.expand_path('../../lib/puppet/functions/galera/library.rb', __dir__)
      name = Puppet::Pops::Loader::TypedName.new(:function, 'galera::library')
      loader = Puppet::Pops::Loaders.static_loader
      Puppet::Pops::Loader::RubyFunctionInstantiator.create(loader, name, path, File.read(path))
                                                    .library('plan/compiler/checker')
    end
  end
end
