# frozen_string_literal: true

require_relative 'signatures'
require_relative 'dice'
require_relative 'hiera'
require_relative 'parameters'
require_relative 'profile'

module Sites
  # +files+: those of its environment, by path.
  Site = Struct.new(:files, :nodes, :marks)

  # +traits+ tell the nodes apart to which a listed difference applies.
  Node = Struct.new(:name, :role, :cluster, :os, :traits) do
    def levels
      ["nodes/#{name}", "clusters/#{cluster}", "roles/#{role}", 'common']
    end

    def profile
      "profile::#{name[/\w+/]}"
    end

    def identity
      { name: name, extensions: { 'pp_role' => role, 'pp_cluster' => cluster },
        facts: { 'os' => os, 'kernel' => 'Linux', 'networking' => { 'ip' => '192.0.2.1', 'fqdn' => name } } }
    end
  end

  # Makes the site of one seed: its clusters, its nodes, and what each of them declares.
  class Generator
    SYSTEMS = [%w[Debian Debian 12], %w[Debian Debian 13], %w[Debian Ubuntu 24.04], %w[RedHat Rocky 9]].freeze
    # How often a cluster has such a node.
    ROLES = { 'member' => 1, 'proxy' => 0.35, 'replica' => 0.45, 'arbitrator' => 0.1 }.freeze
    ORCHESTRATOR = 'puppet.example.com'
    COMMON_CODE = ["File { backup => false }\n", "Exec { path => '/usr/sbin:/usr/bin' }\n",
                   "package { 'socat': ensure => installed }\n", "package { 'zstd': ensure => latest }\n"].freeze

    def initialize(seed, signatures)
      @signatures = signatures
      @dice = Dice.new(seed)
      @values = Values.new(@dice, signatures)
      @parameters = Parameters.new(@dice, @values)
      @hiera = Hiera.new(@dice, signatures.lookup_options)
    end

    def site
      @clusters = Array.new(@dice.pick([1, 1, 2])) { @values.text('the title of a cluster') }
      @nodes = draw_nodes
      @sites = draw_sites
      profiles = @nodes.to_h { |node| ["modules/profile/manifests/#{node.name[/\w+/]}.pp", profile(node)] }
      Site.new({ 'manifests/site.pp' => main_manifest, **profiles, **@hiera.files }, @nodes, @values.marks)
    end

    private

    def draw_nodes
      family, name, major = @dice.pick(SYSTEMS)
      os = { 'family' => family, 'name' => name, 'architecture' => 'amd64', 'release' => { 'major' => major } }
      others = @clusters.each_with_index.flat_map do |cluster, index|
        roles = ROLES.select { |_, share| @dice.chance(share) }.keys
        roles.map { |role| Node.new("#{role}#{index + 1}.example.com", role, cluster, os, []) }
      end
      [Node.new(ORCHESTRATOR, 'orchestrator', @clusters.first, os, []), *others]
    end

    # The galera::site that each cluster's nodes see: none, that of the first cluster, or their own.
    def draw_sites
      return {} unless @signatures.type('Galera::Site') && @dice.chance(0.5)

      first = draw_site(@clusters.first, 'common')
      @clusters.to_h do |cluster|
        [cluster, cluster == first['cluster'] || @dice.chance(0.5) ? first : draw_site(cluster, "clusters/#{cluster}")]
      end
    end

    def draw_site(cluster, level)
      types = @signatures.type('Galera::Site').elements.to_h { |entry| [entry.name, entry.value_type] }
      optional = @dice.some(types.keys - %w[cluster monitors orchestrators proxies repository])
      site = ['monitors', *optional].to_h { |name| [name, @values.draw("galera::site.#{name}", types[name])] }
      site = { 'cluster' => cluster, **site, **hosts_of_site }
      site['repository'] = repository_of_site if @dice.chance(0.7)
      @hiera.set(level, 'galera::site', site, plain: true)
      site
    end

    def hosts_of_site
      proxies = @nodes.select { |node| node.role == 'proxy' }.map(&:name)
      { 'orchestrators' => @dice.pick([nil, [ORCHESTRATOR], [ORCHESTRATOR, 'standby.example.com']]),
        'proxies' => (@dice.pick([proxies, ['/proxy\d+\.example\.com/']]) if proxies.any?) }.compact
    end

    def repository_of_site
      @parameters.repository('galera::site.repository.', @signatures['galera::backup'].types)
                 .transform_keys { |name| name == 'repository' ? 'url' : name }
    end

    def profile(node)
      @node = node
      @site = @sites[node.cluster].to_h
      node.traits << 'outside the cluster of galera::site' if @site.fetch('cluster', node.cluster) != node.cluster
      @profile = Profile.new(@dice, @values, @hiera, @signatures, node.levels)
      send(node.role)
      @profile.to_puppet(node.profile)
    end

    def orchestrator
      declare('galera::orchestrator', needed: @site['orchestrators'].to_a.size > 1 ? %w[postgresql] : [])
      declare('galera::cluster', @clusters)
      declare('galera::store_copies') if @dice.chance(0.3)
    end

    def member
      @dice.some(%w[galera::watcher galera], 0.4).each { |name| declare(name) }
      if @dice.chance(0.8)
        declare('galera::member')
        declare('galera::reboot') if @dice.chance(0.2)
      else
        declare(@dice.pick(%w[galera::host galera::leader galera::follower]), ['member'])
      end
      declare('galera::backup', Array.new(@dice.within(1..3)) { @values.text('the title of a backup') })
    end

    def proxy
      declare('galera::haproxy', @dice.chance(0.7) ? [@node.cluster] : @clusters)
    end

    def replica
      declare('galera::replica')
    end

    def arbitrator
      declare('galera::arbitrator', ['arbitrator'])
    end

    def declare(name, titles = nil, needed: [])
      definition = @signatures[name] or return
      return @profile.declare_class(definition, parameters(definition, needed)) if definition.class?

      @profile.declare_resources(definition, titles.to_h { |title| [title, parameters(definition, needed)] })
    end

    def parameters(definition, needed)
      given = @parameters.draw(definition, needed: needed, inherits: @site.key?('repository'))
      is_implied = @site['cluster'] == @node.cluster && @dice.chance(0.7)
      definition.types.key?('cluster') && !is_implied ? { 'cluster' => @node.cluster, **given } : given
    end

    def main_manifest
      common = @dice.some(COMMON_CODE, 0.3).join
      blocks = @nodes.map { |node| "node '#{node.name}' { include #{node.profile} }\n" }
      return common + blocks.join if @dice.chance(0.5)

      @nodes.each { |node| @hiera.set(node.levels.first, 'classes', [node.profile]) }
      "#{common}lookup('classes', Array[String], 'unique').include\n"
    end
  end
end
