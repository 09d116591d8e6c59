# frozen_string_literal: true

require_relative '../rig/rig'

# Three members by their short names, which may have rows that do not replicate. db2 writes a binary log.
class PrivateCluster
  NAMES = %w[db1 db2 db3].freeze
  SETTINGS = [*Rig::SMALL[:settings], 'max_allowed_packet = 4M', 'wsrep_slave_threads = 4'].freeze

  def initialize
    @members = NAMES.zip(Rig.members(3, **Rig::SMALL, settings: SETTINGS, local_writes: true)).to_h
    self['db2'].settings += %w[log_bin=bin log_slave_updates]
    Rig.form(*@members.values)
  end

  def [](name)
    @members.fetch(name)
  end

  def server(name)
    self[name].server
  end

  # Returns when all members have applied it.
  def sql(text, on: 'db1')
    server(on).execute("#{text};\n").tap do
      @members.each_value { |member| member.sql('SELECT 1 FROM mysql.db LIMIT 0') }
    end
  end

  # On one member only
  def local(name, text)
    sql("SET wsrep_on = OFF; #{text}", on: name)
  end

  def stop
    @members.each_value(&:remove)
  end
end
