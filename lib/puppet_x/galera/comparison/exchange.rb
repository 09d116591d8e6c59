# frozen_string_literal: true

require 'digest'
require 'json'
require_relative '../system/command'
require_relative '../mariadb/session'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    class Comparison
      # Messages between the members of one comparison, in a replicated table. Each member writes only rows of its own,
      # so there are no conflicts. They stay until its next comparison.
      class Exchange
        TABLE = 'mysql.galera_comparison'
        GATE = 'mysql.galera_comparison_gate'
        COLUMNS = {
          TABLE => 'id BINARY(32), member VARBINARY(255), step VARBINARY(32), remaining INT, content MEDIUMBLOB, ' \
                   'PRIMARY KEY (id, member, step, remaining)',
          GATE => 'id TINYINT PRIMARY KEY'
        }.freeze
        PART_BYTES = 256 * 1024
        HEARTBEATS_PER_LIMIT = 12
        POLL = 0.1
        # An arbitrator has no address for clients. wsrep_incoming_addresses is of no use here: it lacks a member that
        # has joined during this one's transfer.
        SERVERS = 'SELECT CAST(VARIABLE_VALUE AS SIGNED) - (SELECT COUNT(*) FROM mysql.wsrep_cluster_members ' \
                  "WHERE node_incoming_address = '') FROM information_schema.GLOBAL_STATUS " \
                  "WHERE VARIABLE_NAME = 'wsrep_cluster_size'"

        # +id+ is safe in SQL.
        attr_reader :id, :member

        def initialize(server, id:, member:, members:, limits:)
          raise ArgumentError, "#{member} is not among #{members.join(', ')}" unless members.include?(member)

          @server = server
          @id = Digest::SHA256.hexdigest(id.to_s)[0, 32]
          @member = member
          @members = members.sort
          @limits = limits
          @beats = 0
        end

        # +waiting+ is called with the members that `gather` waits for. The others learn of any error in the block.
        def open(waiting)
          @waiting = waiting
          @session = Session.new(@server)
          join
          yield
        rescue StandardError, SignalException => e
          give_up(e) if @joined
          raise
        ensure
          @session&.close
        end

        def leader?
          @member == @members.first
        end

        # Sends +value+, waits for that of all others, and returns them by member.
        def gather(step, value)
          post(step, value)
          until (names = missing(step)).empty?
            keep_alive
            @waiting.call(names)
            Kernel.sleep(POLL)
          end
          read(step)
        end

        # The part with `remaining = 0` is written last.
        def post(step, value)
          bytes = JSON.generate(value).b
          parts = (0...bytes.size).step(PART_BYTES).map { |offset| bytes[offset, PART_BYTES] }
          parts.each.with_index(1) { |part, number| @session.query(insertion(step, parts.size - number, part)) }
        end

        # What the members have sent so far, by member
        def read(step)
          rows = select('HEX(member), HEX(content)', "step = '#{step}' ORDER BY member, remaining DESC")
          rows.group_by(&:first).to_h { |name, parts| [text(name), JSON.parse(text(parts.map(&:last).join))] }
        end

        def missing(step)
          @members - select('HEX(member)', "step = '#{step}' AND remaining = 0").map { |(name)| text(name) }
        end

        # To be called often. Raises if another member has failed, died or never begun.
        def keep_alive
          return if @last_beat && Command.monotonic < @last_beat + @limits.silence.fdiv(HEARTBEATS_PER_LIMIT)

          post('alive', @beats += 1)
          @last_beat = Command.monotonic
          name, reason = read('failed').first
          raise Puppet::Error, "the comparison failed on #{name}: #{reason}" if name

          check_component
          check_heartbeats(read('alive'))
        end

        private

        def join
          @session.query('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED')
          create_tables
          @joined = true
          @seen = @members.to_h { |name| [name, [nil, Command.monotonic]] }
          raise Puppet::Error, 'this comparison was interrupted; start a new one' if read('alive').key?(@member)

          @session.query("DELETE FROM #{TABLE} WHERE member = #{Sql.bytes(@member)} AND id <> '#{@id}'")
          keep_alive
        end

        # Even CREATE TABLE IF NOT EXISTS pauses the cluster, and aborts the statements of members that were faster.
        def create_tables
          present = @session.query("SHOW TABLES FROM mysql LIKE 'galera%'").map { |(name)| "mysql.#{name}" }
          (COLUMNS.keys - present).each do |table|
            @session.query("CREATE TABLE IF NOT EXISTS #{table} (#{COLUMNS[table]}) ENGINE = InnoDB")
          end
        end

        def check_component
          return if Integer(@session.query(SERVERS).dig(0, 0)) >= @members.size

          raise Puppet::Error, "a member has left the cluster; try again when 'puppet galera status' shows the change"
        end

        # Our own heartbeat has just been committed, and with it all earlier writes of the others. So a member that
        # lags does not take the others for dead.
        def check_heartbeats(beats)
          @members.each do |name|
            @seen[name] = [beats[name], @last_beat] unless beats[name] == @seen[name].first
            silent = @last_beat - @seen[name].last
            limit, what = beats[name] ? [@limits.silence, 'has not responded for'] : [@limits.start, 'did not begin in']
            next if silent <= limit

            raise Puppet::Error, "#{name} #{what} #{limit} s; try again when 'puppet galera status' shows it as Synced"
          end
        end

        # In a new connection: ours may be the cause.
        def give_up(error)
          reason = error.is_a?(Puppet::Error) ? error.message[0, 500] : "it was stopped (#{error.class})"
          return if reason.start_with?('the comparison failed on ')

          result = @server.client.run(input: "#{insertion('failed', 0, JSON.generate(reason))};\n")
          Puppet.warning("Cannot notify the other members, which will time out: #{result.complaint}") unless result.ok?
        end

        def insertion(step, remaining, content)
          "INSERT INTO #{TABLE} VALUES ('#{@id}', #{Sql.bytes(@member)}, '#{step}', #{remaining}, " \
            "#{Sql.bytes(content)}) ON DUPLICATE KEY UPDATE content = VALUES(content)"
        end

        def select(columns, condition)
          @session.query("SELECT SQL_NO_CACHE #{columns} FROM #{TABLE} WHERE id = '#{@id}' AND #{condition}")
        end

        def text(hex)
          [hex].pack('H*').force_encoding(Encoding::UTF_8)
        end
      end
    end
  end
end
