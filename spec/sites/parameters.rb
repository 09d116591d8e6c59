# frozen_string_literal: true

require_relative 'values'

module Sites
  # Chooses the parameters that a site gives to a class or a resource, so that they fit together.
  class Parameters
    # These name other parts of the site, so the generator gives them or leaves them out.
    REFERENCES = %w[certname cluster instances member parameters plan prerequisites snapshot].freeze
    NEEDS = {
      'peers' => %w[postgresql], 'postgresql_password' => %w[postgresql],
      'snapshot_source' => %w[snapshot_sha256], 'snapshot_sha256' => %w[snapshot_source]
    }.freeze
    # By kind: the form of the URL, and the alternative sets of parameters that give access.
    REPOSITORIES = {
      'default' => [nil, [[]]],
      'folder' => ['/mnt/backup%dx', [[]]],
      's3' => ['s3://bucket%dx/galera', [%w[s3_endpoint s3_access_key_id s3_secret_access_key]]],
      'sftp' => ['sftp://backup@host%d.example.com/galera',
                 [%w[sftp_host_keys sftp_private_key], %w[sftp_host_keys sftp_password]]]
    }.freeze
    OF_A_REPOSITORY = /\A(repository\z|key\z|s3_|sftp_|rclone_)/.freeze

    def initialize(dice, values)
      @dice = dice
      @values = values
      @density = dice.pick([0.1, 0.25, 0.5])
    end

    # +needed+: parameters that this site cannot do without. +inherits+: whether galera::site has a repository.
    def draw(definition, needed: [], inherits: false)
      types = definition.types
      optional = types.keys.grep_v(OF_A_REPOSITORY).select { |name| wanted?(name, types[name]) }
      names = (optional | definition.required | needed).grep_v(OF_A_REPOSITORY) - REFERENCES
      given = values("#{definition.name}::", types, names | names.flat_map { |name| NEEDS.fetch(name, []) })
      return given if !types.key?('repository') || (inherits && @dice.chance(0.6))

      given.merge(repository("#{definition.name}::", types))
    end

    # The parameters that say where backups are. +prefix+ is for the names of their marks.
    def repository(prefix, types)
      kind = @dice.pick(REPOSITORIES.keys)
      form, accesses = REPOSITORIES.fetch(kind)
      optional = types.keys.grep(/\A(#{kind}|rclone)_/).select { |name| wanted?(name, types[name]) }
      given = values(prefix, types, ['key'] | @dice.pick(accesses) | optional)
      form ? { 'repository' => @values.text("#{prefix}repository", form), **given } : given
    end

    private

    # Few resources are absent, and a secret has no useful default.
    def wanted?(name, type)
      return @dice.chance(0.1) if name == 'ensure'

      @dice.chance(Values.secret?(type) ? 0.6 : @density)
    end

    def values(prefix, types, names)
      (names & types.keys).to_h { |name| [name, @values.draw("#{prefix}#{name}", types[name])] }
    end
  end
end
