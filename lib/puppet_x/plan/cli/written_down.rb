# frozen_string_literal: true

require 'json'
require 'time'

module PuppetX
  module Plan
    # What the plan processes of this node wrote down when they last ran.
    #
    #   {'resource' => 'Galera::Host[m]', 'certname' => 'db1', 'plan' => 'galera::follower', 'states' => ['…'],
    #    'waits_for' => ['leader db2'], 'ended' => nil, 'seen' => '2026-01-31T12:00:00Z',
    #    'variables' => {'cluster' => 'c1', …}, 'queues' => {'events' => [], …}}
    module WrittenDown
      REDACTED = '[redacted]'
      CATALOG_DONE = 'main::catalog_done'

      module_function

      # By their resources. A file that cannot be read is told of and left out.
      def processes
        Dir.glob(File.join(Puppet[:statedir], 'galera', '*.json')).sort.filter_map { |file| process_in(file) }
      end

      def process_in(file)
        state = JSON.parse(File.read(file, encoding: 'UTF-8'))
        process(state['engine']['processes'].first)
          .merge(state['process'].slice('certname', 'resource'), 'seen' => File.mtime(file).utc.iso8601)
      rescue SystemCallError, JSON::ParserError, NoMethodError, TypeError => e
        Puppet.warning("#{file}: #{e.message}")
        nil
      end

      def process(root)
        held_up = root['actions'].values.filter_map { |action| action['held_up'] }
        { 'plan' => root['plan'], 'states' => root['regions'].values.map { |region| region['current'] },
          'waits_for' => held_up.map { |one| reason(one['reason']) }, 'ended' => root['ended'],
          'variables' => by_name(root['variables']) { |variable| visible(variable['value']) },
          'queues' => by_name(root['queues'] || {}) { |tokens| visible(tokens.map { |one| one['value'] }) } }
      end

      # An heir's members are stored with its module in front. They are shown without it, and so hide a private member
      # of the parent that has the same name.
      def by_name(stored, &value)
        stored.transform_values(&value).transform_keys { |key| key == CATALOG_DONE ? key : key.split('::').last }
      end

      # A String, or a Struct with `for`.
      def reason(value)
        value.is_a?(Hash) ? value['for'] : value
      end

      # Without what is Sensitive.
      def visible(value)
        case value
        when Hash then value['__ptype'] == 'Sensitive' ? REDACTED : value.transform_values { |one| visible(one) }
        when Array then value.map { |one| visible(one) }
        else value
        end
      end
    end
  end
end
