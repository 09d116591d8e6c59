# frozen_string_literal: true

require 'digest'

# Loads Ruby code of this release for the other functions.
#
# A Puppet Server loads functions for each environment, but all environments share what `require` defines. So each
# version of the code gets a namespace of its own. It outlasts the compilation, and so do the caches in it.
#
# @api private
Puppet::Functions.create_function(:'galera::library') do
  # @param name A file below `lib/puppet_x`, without its extension.
  # @return [Any] The class or module that is named after the file.
  dispatch :library do
    param 'Pattern[/\A(galera|plan)(\/\w+)+\z/]', :name
  end

  def library(name)
    (@loaded ||= {})[name] ||= begin
      parts = name.split('/').values_at(0, -1).map { |part| part.split('_').map(&:capitalize).join }
      sources = read(File.expand_path("../../../../puppet_x/#{name}.rb", __FILE__))
      ['PuppetX', *parts].reduce(namespace(sources)) { |outer, inner| outer.const_get(inner, false) }
    end
  end

  # The source by path, each after those that it requires
  def read(path)
    source = File.read(path, encoding: Encoding::UTF_8)
    required = /^require_relative '(.*)'$/
    earlier = source.scan(required).flatten.map { |name| read(File.expand_path("../#{name}.rb", path)) }
    {}.merge(*earlier, path => source.gsub(required, ''))
  end

  def namespace(sources)
    name = "GaleraLibrary#{Digest::SHA256.hexdigest(sources.values.join)[0, 16]}"
    return Object.const_get(name) if Object.const_defined?(name)

    Object.const_set(name, Module.new.tap { |own| sources.each { |path, source| own.module_eval(source, path) } })
  end
end
