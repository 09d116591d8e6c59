# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative 'operator_errors'

module PuppetX
  module Galera
    # What an operator decides about a cluster whose members do not all come back, said to its plan on the orchestrator:
    # shown first as what it would do and lose, then done.
    class OperatorWord
      include OperatorErrors

      # +api+: an Operator.
      def initialize(api, cluster, member)
        @api = api
        @cluster = cluster
        @member = member
      end

      # +input+: of the plan galera::cluster. +command+: what does it, when this only shows it. Returns
      #
      #   {'cluster' => 'c1', 'member' => 'db3', 'done' => false, 'by' => 'puppet.example.com',
      #    'said' => ['db3 was Primary when it last reported, at position 100 of …'], 'waits_for' => ['…'],
      #    'to_do_it' => 'puppet galera exclude c1 db3 --yes'}
      #
      # Yields the plan's variables that have changed.
      def say(input, command, done:, value: @member)
        told = with_puppet_errors { @api.order(@cluster, input, value, dry_run: !done) }
        yield told['after']['variables'] if block_given?
        { 'cluster' => @cluster, 'member' => @member, 'done' => done, 'by' => told['by'], 'said' => told['answers'],
          'waits_for' => told['after']['waiting'].map { |one| one['text'] }, 'to_do_it' => (command unless done) }
      end

      def self.text(word)
        lines = word['said'] + [word['done'] ? "done, by #{word['by']}" : 'dry run: nothing was changed']
        waits = word['waits_for'].map { |text| "  waits for #{text}" }
        lines += ['afterwards the cluster:', *waits] unless waits.empty?
        lines << "to do it: #{word['to_do_it']}" if word['to_do_it']
        lines.map { |line| Plan::Table.printable(line) }.join("\n")
      end
    end
  end
end
