# frozen_string_literal: true

require_relative 'command'
require_relative 'advised_error'

module PuppetX
  module Galera
    module Backup
      # The room on a file system that the running server may need, too.
      module Disk
        # A tenth stays free, or 10 GB if that is less.
        RESERVE = 0.1
        LARGEST_RESERVE = 10**10

        module_function

        # In bytes; negative if the reserve is in use.
        def room(path)
          result = Command.run('stat', '--file-system', '--format=%S %b %a', '--', path)
          raise AdvisedError, "cannot find the free space of #{path}: #{result.complaint}" unless result.ok?

          block, total, free = result.out.split.map(&:to_i)
          (block * free) - [block * total * RESERVE, LARGEST_RESERVE].min
        end

        def check(path)
          raise AdvisedError.new("the disk of #{path} is nearly full", 'make room on it') if room(path).negative?
        end
      end
    end
  end
end
