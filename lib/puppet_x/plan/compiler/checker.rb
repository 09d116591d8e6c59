# frozen_string_literal: true

require 'json'
require 'tempfile'
require_relative 'resource_types'

module PuppetX
  module Plan
    # Has a bundle checked by `planctl`, so that a mistake in a plan stops the compilation and not the members. When the
    # check breaks off, the catalog is refused, too. Only where no planctl runs at all is it compiled unchecked, with a
    # warning: agents and orchestrator check a plan once more before they run it.
    class Checker
      # The message says why.
      class Refused < Puppet::Error; end

      @verdicts ||= {}
      @lock ||= Mutex.new

      class << self
        # Raises Refused with planctl's text (file, line, column, caret). A verdict holds for all bundles of a digest.
        # +folder+: where to look for planctl before the PATH. +modules+ of the environment, {name => folder}: their
        # resource types are those that the plan can request.
        def check(bundle, folder, modules = {})
          key = [bundle['digest'], folder]
          known = @lock.synchronize { @verdicts[key] }
          verdict = [nil, :unchecked].include?(known) ? new(folder, modules).verdict(bundle) : known
          @lock.synchronize { @verdicts[key] = verdict }
          raise Refused, verdict if verdict.is_a?(String)

          Puppet.warning(unchecked(bundle, folder)) if verdict == :unchecked && known.nil?
        end

        def forget
          @lock.synchronize { @verdicts.clear }
        end

        private

        def unchecked(bundle, folder)
          "the plan #{bundle['plan']} was not checked, because planctl cannot be run on this host (tried #{folder} " \
            'and the PATH). If the plan has an error, agent runs on its nodes will fail. Releases of the module ' \
            'galera include planctl for amd64'
        end
      end

      def initialize(folder, modules)
        @folder = folder
        @modules = modules
      end

      # The text of the errors, :good, or :unchecked where no planctl runs. Raises Refused when one does, but not to its
      # end.
      def verdict(bundle)
        tool = [File.join(@folder, 'planctl'), Puppet::Util.which('planctl')].compact.find { |file| runs?(file) }
        tool ? judge(bundle, run(tool, bundle)) : :unchecked
      rescue SystemCallError => e # the bundle cannot be written
        raise Refused, "the plan #{bundle['plan']} could not be checked: #{e.message}"
      end

      private

      # It may be for another processor, or in a file system from which nothing is executed. How that is told depends on
      # the Ruby: by an exit code, or (Puppet Server) by an exception of Java.
      def runs?(file)
        File.file?(file) && File.executable?(file) && execute([file, '--version']).start_with?('planctl ')
      rescue StandardError => e
        Puppet.debug { "#{file} cannot be run: #{e.message}" }
        false
      end

      # As a file: Puppet Server passes no standard input to a program.
      def run(tool, bundle)
        Tempfile.create('plan-bundle') do |file|
          file.write(JSON.generate(bundle.merge('resource_types' => ResourceTypes.files(bundle, @modules))))
          file.flush
          execute([tool, 'check', '--bundle', file.path], combine: true)
        end
      end

      # Puppet's own way to run a command: it is the one that is safe inside Puppet Server, which logs a warning of all
      # that comes with `combine`.
      def execute(command, combine: false)
        Puppet::Util::Execution.execute(command, failonfail: false, combine: combine, override_locale: false)
      end

      # planctl exits with 0 when there are at most warnings, with 1 for errors, and else could not do its work.
      def judge(bundle, output)
        text = output.to_s.dup.force_encoding(Encoding::UTF_8).scrub.chomp
        case output.exitstatus
        when 0
          Puppet.warning("the plan #{bundle['plan']}:\n#{text}") unless text.empty?
          :good
        when 1 then "the plan #{bundle['plan']} has errors:\n#{text}"
        else
          raise Refused, "the plan #{bundle['plan']} could not be checked, planctl ended with " \
                         "#{output.exitstatus || 'a signal'}: #{text}"
        end
      end
    end
  end
end
