# frozen_string_literal: true

require_relative '../clients/sql'

module Lab
  # Makes one member's rows differ from the others', so that Galera votes. The losers have rows that the winners lack.
  module Inconsistency
    TABLE = 'app.disputed'
    IDS = (1..100).to_a.freeze
    CREATE = "USE app; CREATE OR REPLACE TABLE #{TABLE} (id INT PRIMARY KEY, paid BOOL)".freeze
    INSERT = "INSERT INTO #{TABLE} SELECT seq, 0 FROM seq_1_to_#{IDS.last}".freeze

    module_function

    # Only this member has the rows, so it cannot apply the writer's insert.
    def outvote(machine, writer)
      machine.run('mariadb', '--execute', "#{CREATE}; #{Sql::LOCAL}; #{INSERT}")
      provoke(writer, "INSERT INTO #{TABLE} VALUES (1, 1)")
    end

    # Only this member lacks the rows. The block leaves it with one other, which loses the tie: it failed to apply.
    def tie(machine)
      machine.run('mariadb', '--execute', "#{CREATE}; #{INSERT}; #{Sql::LOCAL}; DELETE FROM #{TABLE}")
      yield
      provoke(machine, "INSERT INTO #{TABLE} VALUES (1, 1)")
    end

    def provoke(machine, statement)
      size = -> { Status.wsrep(machine)&.fetch('wsrep_cluster_size') }
      before = size.call
      machine.run('mariadb', '--execute', statement)
      Shell.wait_until('a member to be voted out', seconds: 60) { size.call != before }
    end
  end
end
