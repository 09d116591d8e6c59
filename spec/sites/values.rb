# frozen_string_literal: true

require_relative 'mark'

module Sites
  # A confidential text. The code that writes it into Hiera or a profile decides how it becomes Sensitive.
  Secret = Struct.new(:text)

  # Draws values of Puppet's types, and keeps a Mark of each.
  class Values
    TYPES = Puppet::Pops::Types
    SENSITIVE = TYPES::PSensitiveType::Sensitive.new('text')

    # The module checks the form of many parameters that have the type String. The first match of the name counts.
    TEXTS = {
      /(\Adatadir|directory|_file|ssldir|mariadbd|provider|certificate|source|\Assl(?!mode)\w+|\Aca|crl|key)\z/ =>
        '/srv/d%d/x',
      /\Afiles\z/ => '/run/flag%d',
      /command\z/ => '/usr/local/bin/hook%d --now',
      /calendar\z/ => '*-*-* 02:15:00.%d',
      /(listen|bind)\z/ => '10.1.2.3:%d',
      /(endpoint|url)\z/ => 'https://host%d.example.com',
      /s3_proxy\z/ => 'http://user:word%d@proxy.example.com',
      /host_keys\z/ => 'ssh-ed25519 AAAAC3Nz%dx',
      /sha256\z/ => "%d#{'e' * 59}",
      /health_address\z/ => 'fd00::%d',
      /(address|hosts?|names|peers|compilers|monitors|allow|deny|member)\z/ => 'host%d.example.com',
      /provider_options\z/ => 'gcache.size=%dM',
      /routes\z/ => '/route%d',
      /package_ensure\z/ => '1:10.11.%d-1',
      // => 'name%dx'
    }.freeze
    DURATION = /(_for|_age|_every|_lag|delay)\z/.freeze
    SIZE = /(_rate|_memory)\z/.freeze
    # From 0.8.0 on, these have the type Variant[String, Integer], so that the module can explain a wrong form.
    SECONDS = /(wait|timeout)\z/.freeze
    QUOTED = /(calendar|listen|bind)\z/.freeze

    # Parameters whose own type says less than the module demands.
    ALIASES = { 'postgresql' => 'Galera::Postgresql', 'accept' => 'Galera::Accepted_check' }.freeze
    RARELY_VALID = %w[table].freeze # an accepted check takes one only for four of its codes
    SERVER_OPTIONS = TYPES::TypeParser.singleton.parse(<<~PUPPET)
      Struct[{ mysqld => Struct[{
        max_connections => Optional[Integer[1]], report_host => Optional[String], slow_query_log => Optional[Boolean],
        report_password => Optional[Sensitive[String]], plugin_load_add => Optional[Array[String]],
      }]}]
    PUPPET
    RCLONE_OPTIONS = TYPES::TypeParser.singleton.parse(<<~PUPPET)
      Struct[{ 'user-agent' => String, retries => Optional[Integer[1]], 'client-pass' => Optional[Sensitive[String]] }]
    PUPPET

    attr_reader :marks

    def self.secret?(type)
      type.instance?(SENSITIVE)
    end

    def initialize(dice, signatures)
      @dice = dice
      @signatures = signatures
      @marks = []
    end

    # +name+ ends with that of the parameter, as in galera::backup::keep.
    def draw(name, type)
      key = name[/[\w-]+\z/]
      return Secret.new(text(name, key == 's3_proxy' ? form(key) : 'secret%dx')) if Values.secret?(type)

      case key
      when DURATION then "#{mark(name, number(201..9999) * 60) / 60}min"
      when SIZE then "#{mark(name, number(201..9999))}#{@dice.pick(%w[M MB])}"
      when SECONDS then of_type(name, alternative(type, TYPES::PIntegerType))
      when QUOTED then of_type(name, alternative(type, TYPES::PStringType))
      when /(override|extra)_options\z/ then of_type(name, SERVER_OPTIONS)
      when 'rclone_options' then of_type(name, RCLONE_OPTIONS)
      else of_type(name, type)
      end
    end

    def text(name, form = 'name%dx')
      digits = number(form.end_with?('::%d') ? 1000..9999 : 10_000..65_000)
      mark(name, format(form, digits), digits)
    end

    private

    def of_type(name, type)
      case type
      when TYPES::POptionalType then of_type(name, type.type)
      when TYPES::PVariantType then of_type(name, variant(name, type))
      when TYPES::PBooleanType then mark(name, @dice.chance(0.5), nil)
      when TYPES::PEnumType then mark(name, @dice.pick(type.values), nil)
      when TYPES::PIntegerType then integer(name, type)
      when TYPES::PArrayType then Array.new(@dice.within(1..2)) { of_type(name, type.element_type) }
      when TYPES::PStructType then struct(name, type)
      when TYPES::PHashType then hash_of(name, type)
      else text(name, fit(name, type) || raise("no text in #{self.class}::TEXTS fits #{name}, a #{type}"))
      end
    end

    def alternative(type, wanted)
      type = type.type if type.is_a?(TYPES::POptionalType)
      (type.types.grep(wanted).first if type.is_a?(TYPES::PVariantType)) || type
    end

    def variant(name, type)
      literal = type.types.grep_v(TYPES::PObjectType).select { |one| !one.is_a?(TYPES::PPatternType) || fit(name, one) }
      (literal.grep(TYPES::PHashType).first if ALIASES.key?(name[/\w+\z/])) || @dice.pick(literal)
    end

    def integer(name, type)
      highest = [type.numeric_to, 65_000].min
      return mark(name, number(201..highest)) if highest >= 300

      mark(name, @dice.within([type.numeric_from, 0].max..highest), nil)
    end

    def struct(name, type)
      given = type.elements.select { |one| !one.key_type.instance?(nil) || @dice.chance(0.4) }
      given = type.elements.first(1) if given.empty?
      given.reject { |one| RARELY_VALID.include?(one.name) }
           .to_h { |one| [one.name, draw("#{name}.#{one.name}", one.value_type)] }
    end

    def hash_of(name, type)
      exact = ALIASES[name[/\w+\z/]]&.then { |known| @signatures.type(known) }
      exact ? of_type(name, exact) : { 'entry' => of_type("#{name}.entry", type.value_type) }
    end

    def fit(name, type)
      [form(name[/[\w-]+\z/]), *TEXTS.values.reverse].find { |one| type.instance?(format(one, 10_000)) }
    end

    def form(key)
      TEXTS.find { |pattern, _| pattern.match?(key) }.last
    end

    # Odd and not round, unlike most numbers in the module's own files.
    def number(range)
      loop do
        drawn = @dice.within(range)
        return drawn if drawn.gcd(10) == 1 && @marks.none? { |mark| mark.number == drawn }
      end
    end

    def mark(name, value, number = value)
      @marks << Mark.new(name, value, number)
      value
    end
  end
end
