# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'rbconfig'
require 'securerandom'
require 'tempfile'
require 'time'
require 'tmpdir'
require_relative 'rclone'
require_relative 'stream'

module PuppetX
  module Galera
    module Backup
      # The encrypted files at one location, by paths relative to it. This class is for an SFTP server; Folder and
      # Bucket change what differs for them.
      class Storage
        Entry = Struct.new(:size, :time) # rubocop:disable Lint/StructNewOverride
        # Where files are until they are complete.
        INCOMING = 'incoming'
        # rclone gives up by itself when nothing moves on a connection. This limit is for a mount that hangs.
        TRANSFER_TIMEOUT = 3600
        # A failed part of a long upload is worth many attempts. Their pauses double, and these last ten minutes.
        STREAM_ATTEMPTS = 15
        DELETE_BATCH = 1000
        # rclone 1.60 hangs if it looks up more files than this one by one, and the requests fail.
        MOST_LOOKUPS = 16
        STUCK_SECONDS = 120

        attr_reader :location

        def initialize(config, location)
          @config = config
          @location = location
          @rclone = Rclone.new(config, location)
        end

        # All files below +folder+. The second attempt is for a subfolder that another member has just removed.
        def list(folder, attempts: 2)
          result = @rclone.try('lsjson', '--recursive', '--files-only', '--no-mimetype', @rclone.remote(folder))
          return entries(folder, result.out) if result.ok?
          return {} if result.status == Rclone::NO_FOLDER && !result.out.include?('{')
          return list(folder, attempts: attempts - 1) if attempts > 1 && !unreachable?(result)

          raise error('read', result.complaint)
        end

        # What is directly in +folder+, at a fraction of the cost of #list. A folder's name ends with a slash.
        def names(folder)
          result = @rclone.try('lsf', @rclone.remote(folder))
          return result.out.lines(chomp: true) if result.ok?

          result.status == Rclone::NO_FOLDER ? [] : raise(error('read', result.complaint))
        end

        # By the name of each subfolder a text that changes whenever its #names do, or nil if the storage has none.
        def folders(folder)
          names(folder).grep(%r{/\z}).to_h { |name| [name.chop, nil] }
        end

        # Copies files to +directory+/PATH, and returns the paths that exist. If some do not decrypt, it yields these
        # paths, or without a block raises Damaged. Raises ColdStorage if some cannot be read at present.
        def download(paths, directory)
          return [] if paths.empty?

          result = for_files(paths) do |filter|
            @rclone.once('copy', *filter, '--no-check-dest', @rclone.remote, directory, timeout: TRANSFER_TIMEOUT)
          end
          raise error('read', result.complaint) if result.timed_out

          damaged = result.ok? ? [] : download_and_decrypt(paths, directory)
          FileUtils.rm_f(damaged.map { |path| File.join(directory, path) })
          unless damaged.empty?
            block_given? ? yield(damaged) : raise(Damaged, "#{damaged.first} in the repository #{location} is damaged")
          end
          paths.select { |path| File.file?(File.join(directory, path)) }
        end

        def read_all(paths, &on_damage)
          Dir.mktmpdir('galera-backup') do |directory|
            download(paths, directory, &on_damage).to_h do |path|
              [path, File.binread(File.join(directory, path)).force_encoding(Encoding::UTF_8)]
            end
          end
        end

        # Copies all files below +directory+ into +folder+. Each appears whole or not at all.
        def upload(directory, folder)
          files = Dir.glob('**/*', File::FNM_DOTMATCH, base: directory)
                     .select { |name| File.file?(File.join(directory, name)) }
          return if files.empty?

          incoming = "#{INCOMING}/#{SecureRandom.hex(8)}"
          send_files(directory, incoming)
          publish(incoming, folder, files)
        end

        def write(path, text)
          Dir.mktmpdir('galera-backup') do |directory|
            File.binwrite(File.join(directory, File.basename(path)), text)
            upload(directory, File.dirname(path).sub(/\A\.\z/, ''))
          end
        end

        # In batches, in the order of the paths: what an interrupted call has deleted need not be done again. Yields
        # how many are done.
        def delete(paths)
          return unless @config.delete?

          paths.each_slice(DELETE_BATCH).with_index do |batch, index|
            for_files(batch) { |filter| @rclone.run('delete from', 'delete', *filter, *delete_options, @rclone.remote) }
            yield (index * DELETE_BATCH) + batch.size if block_given?
          end
        end

        def delete_folder(folder)
          remove_folder(folder) if @config.delete?
        end

        # Removes what interrupted uploads have left before this time.
        def delete_abandoned(before)
          uploads = list(INCOMING).group_by { |path, _| path.split('/').first(2).join('/') }
          uploads.each { |folder, files| delete_folder(folder) if files.all? { |_, entry| entry.time < before } }
        end

        # The end of a Stream that writes one file of about +bytes+ at most. The file grows under its final name.
        def writer(path, _bytes, *options)
          command = @rclone.command('rcat', '--size-only', *options, @rclone.remote(path), attempts: STREAM_ATTEMPTS)
          Stream::Stage.new('rclone', command, @rclone.environment.merge(writer_options.environment))
        end

        # The start of a Stream. If the path were its argument, rclone would take it for an empty folder after a failed
        # request, and succeed.
        def reader(path)
          cat = @rclone.command('cat', '--files-from-raw=-', *lookup([path]), @rclone.remote)
          program = [RbConfig.ruby, File.expand_path('resuming_reader.rb', __dir__), @rclone.retry_seconds.to_s]
          Stream::Stage.new('rclone', [*program, path, *cat], @rclone.environment)
        end

        # Whether a call has been waiting for a long time, as on a mount that hangs. Another thread may ask.
        def stuck?
          @rclone.waiting > STUCK_SECONDS
        end

        # Makes what a writer has written survive a power cut. rclone cannot ask an SFTP server for that.
        def sync(_path); end

        # Raises if a new repository must not be created here.
        def check_place(_datadir); end

        # Raises if more data here would endanger the server.
        def check_room(_datadir); end

        # What an operator should know about this place, or nil.
        def notice(_datadir); end

        # An Error if this machine may not see at once what another one has written, or nil.
        def incoherence; end

        def error(action, output)
          @rclone.error(action, output)
        end

        private

        def delete_options
          []
        end

        # rclone cannot continue a file on a new SFTP connection, so it must wait for longer than its caller.
        def writer_options
          options = { 'bwlimit' => @config.upload_rate }
          options['timeout'] = @config.rclone_options.fetch('timeout', '1h') if location.kind == :sftp
          RcloneOptions.new(options.compact)
        end

        def unreachable?(result)
          result.timed_out || result.err.match?(Retries::TEMPORARY)
        end

        def remove_folder(folder)
          result = @rclone.try('purge', @rclone.remote(folder))
          return if result.ok?

          raise error('delete from', result.complaint) if unreachable?(result) || list(folder).any?
        end

        def send_files(directory, folder)
          @rclone.run('write to', 'copy', '--no-check-dest', '--no-traverse', File.expand_path(directory),
                      @rclone.remote(folder), timeout: TRANSFER_TIMEOUT)
        end

        # `move` refuses a target that contains its source, and would rename a whole folder if it could.
        def publish(incoming, folder, files)
          moves = [['move', incoming, folder]]
          moves = files.map { |file| ['moveto', "#{incoming}/#{file}", file] } if folder.empty?
          moves.each do |command, *paths|
            @rclone.run('write to', command, '--ignore-times', '--no-traverse', '--disable=DirMove',
                        *paths.map { |path| @rclone.remote(path) })
          end
          remove_folder(incoming)
        end

        def entries(folder, json)
          JSON.parse(json).to_h do |file|
            ["#{folder}/#{file['Path']}".delete_prefix('/'), Entry.new(file['Size'], Time.iso8601(file['ModTime']))]
          end
        end

        def for_files(paths)
          Tempfile.create('galera-backup') do |file|
            file.puts(paths)
            file.close
            yield ["--files-from-raw=#{file.path}", *lookup(paths)]
          end
        end

        # Without this option rclone lists the files' folders. 1.60 needs that to find old versions.
        def lookup(paths)
          paths.size > MOST_LOOKUPS || @config.version_at ? [] : ['--no-traverse']
        end

        # In two steps, because rclone has the same message for a damaged file and a broken connection. Returns the
        # damaged paths.
        def download_and_decrypt(paths, directory)
          FileUtils.rm_f(paths.map { |path| File.join(directory, path) })
          FileUtils.mkdir_p(directory)
          Dir.mktmpdir('.encrypted', directory) do |encrypted|
            download_encrypted(paths, encrypted)
            result = @rclone.decrypt(encrypted, directory, timeout: TRANSFER_TIMEOUT)
            result.ok? ? [] : paths & failed_files(result, Regexp.union(Rclone::UNDECRYPTABLE, Rclone::SHORT))
          end
        end

        def download_encrypted(paths, directory)
          result = for_files(paths.map { |path| "#{path}#{Rclone::SUFFIX}" }) do |filter|
            @rclone.try('copy', *filter, '--size-only', @rclone.raw_remote, directory, timeout: TRANSFER_TIMEOUT)
          end
          return if result.ok?

          cold = failed_files(result, Rclone::COLD).map { |name| name.delete_suffix(Rclone::SUFFIX) }
          raise ColdStorage.new(cold, "#{cold.first} in the repository #{location} is in cold storage",
                                Rclone::ADVICE.fetch(Rclone::COLD))
        end

        # Raises if the call has failed for another reason, too.
        def failed_files(result, reason)
          failures = result.err.scan(/ERROR : (.+?): Failed to copy: (.*)/)
          explained = !result.timed_out && failures.any? && failures.all? { |_, text| text.match?(reason) }
          explained ? failures.map(&:first) : raise(error('read', result.complaint))
        end
      end
    end
  end
end
