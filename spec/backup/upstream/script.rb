# frozen_string_literal: true

module Upstream
  # The statements of a test that can change data, for a cluster. All tables are InnoDB. A test drops what it has made,
  # which would leave nothing to compare, so most tables are renamed instead, and the last DROP of all else is left out.
  class Script
    WRITES = /\A(CREATE|ALTER|DROP|RENAME|TRUNCATE|INSERT|REPLACE|UPDATE|DELETE|GRANT|REVOKE|SET|USE|CALL|DO|DECLARE|
                 BEGIN|START\s+TRANSACTION|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|(UN)?LOCK|PREPARE|EXECUTE|OPTIMIZE|REPAIR|
                 ANALYZE\s+TABLE|SELECT\b.*\b(NEXTVAL|SETVAL|NEXT\s+VALUE|INTO))\b/xim.freeze
    # These reach beyond the test's own data: to the server, its files, other servers, or the account of this test.
    FOREIGN = /\b(GLOBAL|(IN|OUT|DUMP)FILE|LOAD_FILE|DIRECTORY|SONAME|SERVER|CONNECTION|KILL|SHUTDOWN|SLEEP|BENCHMARK|
                  mysql|mtr|sql_log_bin|binlog_format|max_statement_time|wsrep\w*|seq_\d+_to_\d{6,})\b|
               \A((DROP|RENAME|ALTER)\s+USER|REVOKE|SET\s+PASSWORD)\b.*\b(root|CURRENT_USER)\b|
               \ASET\s+PASSWORD\s*=/xim.freeze
    OTHER_ENGINE = /(engine\s*=?\s*)(['"]?)(?:MyISAM|M?Aria|MEMORY|HEAP|CSV)\b\2/i.freeze
    DROP = /\ADROP\s+(?<kind>\w+)\s+(?:BODY\s+)?(?:IF\s+EXISTS\s+)?(?<names>.*)/im.freeze
    OWN_NAME = /\ACREATE\s+(?:OR\s+REPLACE\s+)?(?:DATABASE|SCHEMA|USER|ROLE)\s+
                (?:IF\s+NOT\s+EXISTS\s+)?\W?(\w+)/xi.freeze
    KEYWORD = /\A(user|role|admin|root|public|none|current_\w+|information_schema)\z/i.freeze
    REAL_DROP_EVERY = 5
    DELIMITER = '~end~'

    attr_reader :statements, :suffix

    # Its schemas and accounts get the +suffix+, so that several tests can share a cluster.
    def initialize(statements, suffix)
      @suffix = suffix
      @statements = statements.grep(WRITES).grep_v(FOREIGN).map { |text| text.gsub(OTHER_ENGINE, '\1InnoDB') }
    end

    def unreplicated_ddl?
      statements.any?(/\AALTER\s+(PROCEDURE|FUNCTION|.*\bTABLESPACE)/im)
    end

    # For the client
    def text
      @drops = 0
      all = statements.each_with_index.flat_map { |statement, index| keeping(statement, index) }
      all.unshift('SET max_statement_time = 20', 'CREATE DATABASE test', 'USE test')
      own = Regexp.union(all.filter_map { |statement| statement[OWN_NAME, 1] }.grep_v(KEYWORD))
      "DELIMITER #{DELIMITER}\n#{all.map { |one| "#{one}\n#{DELIMITER}\n" }.join.gsub(/\b#{own}\b/, "\\0#{suffix}")}"
    end

    private

    def keeping(statement, index)
      drop = DROP.match(statement) or return statement
      names = drop[:names].split(',').map(&:strip)
      return statement if drop[:kind].match?(/INDEX|TEMPORARY|PREPARE/i)
      return [] if names.none? { |name| created?(name, statements.drop(index)) }
      return statement if !drop[:kind].match?(/TABLE|VIEW|SEQUENCE/i) || ((@drops += 1) % REAL_DROP_EVERY).zero?

      lasting = names.reject { |name| created?(name, statements.grep(/\bTEMPORARY\b/i)) }
      [*lasting.each_with_index.map { |name, number| "RENAME TABLE IF EXISTS #{name} TO kept_#{index}_#{number}" },
       "DROP #{drop[:kind]} IF EXISTS #{drop[:names]}"]
    end

    def created?(name, among)
      word = name.sub(/@.*/m, '').scan(/\w+/).last
      among.any?(/\A(CREATE|RENAME|ALTER)\b[^(]*\b#{word}\b/i)
    end
  end
end
