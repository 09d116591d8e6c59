# frozen_string_literal: true

require 'puppet'
require 'tmpdir'
require_relative 'types'

module Surface
  # Resource types, functions and faces as Puppet loads them, and facts. One process can load one tree.
  class Plugins
    def initialize(tree, listing)
      @tree = tree
      @listing = listing
    end

    def collect
      $LOAD_PATH.unshift(@tree.path('lib'))
      with_environment do |loader|
        public_names('lib/puppet/type').each { |name| add_type(Puppet::Type.type(name)) }
        public_names('lib/puppet/functions').each { |name| add_function(name, loader.load(:function, name)) }
        require 'puppet/face'
        public_names('lib/puppet/face').each { |name| add_face(Puppet::Face[name.to_sym, :current]) }
      end
      add_exit_codes
      add_facts
    end

    private

    def with_environment
      Dir.mktmpdir('surface') do |modules|
        File.symlink(@tree.root, File.join(modules, 'galera'))
        environment = Puppet::Node::Environment.create(:surface, [modules])
        loaders = Puppet::Pops::Loaders.new(environment)
        Puppet.override(current_environment: environment, loaders: loaders) { yield loaders.private_environment_loader }
      end
    end

    def public_names(folder)
      files = @tree.glob("#{folder}/**/*.rb").reject { |file| @tree.read(file).match?(/^# @api private/) }
      files.map { |file| file.delete_prefix("#{folder}/").delete_suffix('.rb').gsub('/', '::') }
    end

    def add_type(type)
      @listing.add("resource #{type.name}")
      (type.parameters + type.validproperties).each do |name|
        attribute = type.attrclass(name)
        next if attribute.doc.match?(/\AInternal\b|@api private/)

        @listing.add_input("resource #{type.name} parameter #{name}", values_of(attribute),
                           required: attribute.required?)
      end
    end

    def values_of(attribute)
      collection = attribute.value_collection
      return 'Any' if collection.values.empty? || collection.regexes.any?

      Types.enum(collection.values.flat_map { |name| [name, *collection.value(name).aliases] })
    end

    # A function is an output: one that takes more, or returns less, can stand in for it.
    def add_function(name, function)
      function.class.signatures.each_with_index do |signature, index|
        which = index.zero? ? '' : " signature #{index + 1}"
        @listing.add("function #{name}#{which}", Listing::OUTPUT, signature.type.to_s)
      end
    end

    def add_face(face)
      @listing.add("command puppet #{face.name}")
      face.actions.map { |name| face.get_action(name) }.each do |action|
        command = "command puppet #{face.name} #{action.name}"
        @listing.add(command)
        action.arguments.to_s.split.each.with_index(1) do |word, place|
          @listing.add_input("#{command} argument #{place}", required: !word.start_with?('['))
        end
        action.options.each { |name| add_option(command, action.get_option(name)) }
        action.returns.to_s.scan(/'(\w+)'/) { |(field)| @listing.add("#{command} returns #{field}") }
      end
    end

    def add_option(command, option)
      type = option.takes_argument? ? 'String' : 'Boolean'
      option.optparse.each do |declaration|
        @listing.add_input("#{command} option #{declaration[/\A[\w-]+/]}", type, required: option.required?)
      end
    end

    def add_exit_codes
      require 'puppet/application/galera'
      application = Puppet::Application::Galera
      application::EXIT_CODES.merge('not healthy' => application::NOT_HEALTHY).each do |health, code|
        @listing.add("command puppet galera exit code #{code} when #{health}")
      end
    end

    def add_facts
      public_names('lib/facter').each { |name| @listing.add("fact #{name}") }
      member_fact.each { |key, value| @listing.add("fact galera.#{key}", Listing::OUTPUT, Types.of_value(value)) }
    end

    # Of a member whose server runs.
    def member_fact
      require 'puppet_x/galera/member/member_fact'
      status = PuppetX::Galera::Server::Status.new(
        cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3, cluster_name: 'c', provider_version: '4',
        state_uuid: '6b5ee0d5-0d1c-11ef-8a3e-7a3a6c1b0c1d', seqno: 1
      )
      Dir.mktmpdir('surface') do |datadir|
        File.write(File.join(datadir, 'grastate.dat'), "uuid: #{status.state_uuid}\nseqno: 1\nsafe_to_bootstrap: 0\n")
        PuppetX::Galera::MemberFact.new(Struct.new(:datadir, :status).new(datadir, status)).value
      end
    end
  end
end
