# frozen_string_literal: true

require_relative '../system/durable'
require_relative 'kept_copies'

module PuppetX
  module Galera
    module Gate
      # Tables that Galera does not replicate, which galera-unit saved before a full state transfer.
      module LocalTables
        ARCHIVES = 'galera-local-tables-*.log'

        def self.archives(datadir)
          Dir.glob(ARCHIVES, base: datadir.path).map { |name| File.join(datadir.path, name) }
        end

        # Turns each archive into a kept copy, unless the donor had the same rows.
        def self.keep(datadir)
          archives(datadir).each do |archive|
            copy = KeptCopies.new(datadir).unpack(archive)
            Puppet.warning("A full state transfer replaced tables that do not replicate; see #{copy}") if copy
            Durable.unlink(archive)
          rescue KeptCopies::NotKept => e
            Puppet.warning("The tar archive #{archive} has tables from before a full state transfer: #{e.message}")
          end
        end
      end
    end
  end
end
