# frozen_string_literal: true

# Keeps a member's plan from installing packages against the site's catalog: the newest mariadb-backup would upgrade a
# pinned server, and the site may not want a package at all.
#
# It decides when the catalog is complete, because a define that pins the server may be evaluated after the member.
#
# @api private
Puppet::Functions.create_function(:'galera::respect_packages', Puppet::Functions::InternalFunction) do
  # @param title That of the member's `plan_process`.
  # @return [Undef]
  dispatch :respect_packages do
    scope_param
    param 'String', :title
  end

  def respect_packages(scope, title)
    correct = method(:correct)
    scope.compiler.add_catalog_validator(Class.new(Puppet::Parser::Compiler::CatalogValidator) do
      define_method(:validate) { correct.call(catalog.resource('Plan_process', title), catalog.resources) }
    end)
    nil
  end

  def correct(process, resources)
    packages = resources.select { |one| one.type == 'Package' && !one.virtual? }
    unwanted = unwanted_names(packages)
    given = process[:parameters].reject { |name, value| name == 'stunnel_package' && unwanted.include?(value) }
    backup = given['sst_packages']
    given['sst_packages'] = [] if backup && ((backup & unwanted).any? || packages.any? { |one| pins_server?(one) })
    process.parameters[:parameters].value = given
  end

  def unwanted_names(packages)
    packages.select { |one| %w[absent purged].include?(one[:ensure]) }.map { |one| name_of(one) }
  end

  def pins_server?(package)
    name_of(package).match?(/\Amariadb-server/i) && (package[:ensure].to_s.match?(/\d/) || package[:mark] == 'hold')
  end

  def name_of(package)
    package[:name] || package.title
  end
end
