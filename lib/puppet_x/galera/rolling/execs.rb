# frozen_string_literal: true

require 'digest'

module PuppetX
  module Galera
    module Rolling
      # The refreshed `exec` resources that come before a service. Puppet runs them once, right before it would restart
      # the service, and a postponed restart outlives that in two ways:
      #
      # - A check such as `nginx -t` has refused the change, or was skipped. Puppet forgets that after the run.
      # - A command has copied the settings to a file that the service rewrites from memory, as Redis Sentinel does.
      #
      # An exec runs again only in these two cases, because many are not idempotent.
      class Execs
        WORD = /[^\s'"<>|;&=()]+/.freeze
        # A command that has written such a file, or a database, must not run again because the file changes.
        NOT_SETTINGS = %r{\A/(dev|proc|sys|run|var/(log|run|lock))/|\.(log|out|pid|lock)\z}.freeze
        LARGEST_SETTINGS = 1024 * 1024

        def initialize(catalog, record)
          @catalog = catalog
          @record = record
          @refreshed = []
          @writers = {}
        end

        # The block refreshes +exec+. +sources+: the paths of the `file` resources that notify it.
        def observe(exec, sources)
          @refreshed << exec
          before = stamps(exec, sources)
          result = yield
          written = (stamps(exec, sources).to_a - before.to_a).map(&:first)
          written.each { |path| @writers[path] = @writers.fetch(path, []) | [exec.ref] }
          @record.update(refused: @record.refused - [exec.ref]) if @record.refused.include?(exec.ref)
          result
        rescue StandardError
          @record.update(refused: @record.refused | [exec.ref])
          raise
        end

        # The record's new `outputs`: the files as the service would read them if it restarted now. A file without a
        # digest also needs an exec of an earlier run, whose work may have been overwritten since.
        def take_outputs
          outputs = @record.outputs
          @writers.each do |path, writers|
            digest = digest_of(path) or next
            all = (outputs.dig(path, 'execs') || []) | writers
            outputs[path] = { 'execs' => all, 'digest' => (digest if all.size == writers.size) }
          end
          @writers.clear
          outputs
        end

        def refused
          declared(@record.refused)
        end

        def overwritten
          changed = @record.outputs.select { |path, output| File.exist?(path) && digest_of(path) != output['digest'] }
          declared(changed.values.flat_map { |output| output['execs'] }.uniq)
        end

        # A skipped exec has not approved the change either.
        def note_skipped(execs)
          @record.update(refused: @record.refused | execs.map(&:ref)) if execs.any?
        end

        # The cause may have been corrected outside of the catalog. +execs+: those of `refused` that Puppet has not
        # skipped in this run, in its order. Returns whether any has run.
        def repeat_refused(execs)
          (execs - @refreshed).each { |exec| repeat(exec, 'its last refresh has failed or was skipped') }.any?
        end

        def repeat_overwritten
          overwritten.each { |exec| repeat(exec, 'a file that it has written was overwritten since') }
        end

        private

        def declared(references)
          references.filter_map { |reference| @catalog.resource(reference) }.reject(&:noop?)
        end

        def repeat(exec, reason)
          exec.notice("runs now, because #{reason}")
          exec.refresh
        rescue Puppet::Error => e
          raise Puppet::Error, "#{exec.ref} has failed: #{e.message}"
        end

        def stamps(exec, sources)
          paths = (named_by(exec) + sources.flat_map { |source| namesakes_of(source) }).grep_v(NOT_SETTINGS)
          paths.select { |path| File.file?(path) }.to_h { |path| [path, File.ctime(path)] }
        end

        # `cp FILE FOLDER` writes FOLDER/FILE.
        def named_by(exec)
          words = Array(exec[:refresh] || exec[:command]).join(' ').scan(WORD).flatten
          paths = words.map { |word| File.absolute_path(word, exec[:cwd] || Dir.pwd) }
          folders, files = paths.partition { |path| File.directory?(path) }
          files + folders.product(files).map { |folder, file| File.join(folder, File.basename(file)) }
        end

        # A script may turn sentinel.conf.puppet into sentinel.conf without naming either.
        def namesakes_of(source)
          folder = File.dirname(source)
          stem = File.basename(source)[/\A\.?[^.]*/]
          names = File.directory?(folder) ? Dir.children(folder) : []
          names.select { |name| name.scrub[/\A\.?[^.]*/] == stem }.map { |name| File.join(folder, name) }
        end

        # nil unless it is a small text file
        def digest_of(path)
          return unless File.file?(path) && File.size(path) <= LARGEST_SETTINGS

          content = File.binread(path)
          Digest::SHA256.hexdigest(content) unless content.include?("\0")
        end
      end
    end
  end
end
