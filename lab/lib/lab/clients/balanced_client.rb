# frozen_string_literal: true

require_relative '../site/haproxy'

module Lab
  # A client of the database that reconnects for each question, through an HAProxy.
  class BalancedClient
    ACCOUNT = 'balanced'
    PAUSE = 0.02
    PATIENCE = 60

    attr_reader :failures

    def initialize(proxy, *options, statement: 'SELECT 1')
      @statement = statement
      @proxy = proxy
      @options = options
      @answers = 0
      @failures = []
    end

    # Connects again and again while the block goes on.
    def keep
      over = false
      client = Thread.new { connect until over }
      yield
    ensure
      over = true
      client&.join
    end

    def wait_for_answers(count)
      wanted = @answers + count
      Shell.wait_until("#{count} answers through HAProxy", seconds: PATIENCE) { @answers >= wanted }
    end

    # The command line of a session that reads statements from its input, and ends at the first error
    def command
      [*@proxy.inside, 'mariadb', '--no-defaults', "--host=#{@proxy.address}", "--port=#{Haproxy::PORT}",
       "--user=#{ACCOUNT}", '--connect-timeout=10', '--batch', '--skip-column-names', '--unbuffered', *@options]
    end

    def to_s
      "#{@answers} connections, #{@failures.length} attempts failed: #{@failures.tally}"
    end

    private

    def connect
      result = Shell.try(*command, "--execute=#{@statement}")
      result.ok? ? @answers += 1 : @failures << result.err.strip
      sleep PAUSE
    end
  end
end
