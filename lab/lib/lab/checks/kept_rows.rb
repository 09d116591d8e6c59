# frozen_string_literal: true

module Lab
  # The rows in the copies that members keep beside their data directories. Each copy is read by a server of its own.
  class KeptRows
    COPIES = ['find', '/var/lib', '-maxdepth', '1', '-type', 'd', '-name', 'mysql.*'].freeze
    READ = <<~'SHELL'
      mariadbd --no-defaults --user=mysql --datadir="$1" --skip-networking --skip-grant-tables \
               --socket=/tmp/kept --pid-file=/tmp/kept.pid >&2 &
      trap 'kill $!; wait' EXIT
      until mariadb --no-defaults --socket=/tmp/kept --execute 'DO 0' 2>/dev/null; do kill -0 $!; sleep 0.2; done
      mariadb --no-defaults --socket=/tmp/kept --batch --skip-column-names --execute "SELECT id FROM $2"
    SHELL

    def initialize(machines)
      @machines = machines
    end

    # Those of these ids that the table has in no copy.
    def lacking(table, ids)
      copies.inject(ids) do |rest, (machine, path)|
        next rest if rest.empty? || !machine.try('test', '-e', "#{path}/#{table.tr('.', '/')}.frm").ok?

        rest - machine.run('timeout', 120, 'bash', '-euc', READ, 'read', path, table).split.map(&:to_i)
      end
    end

    def remove
      copies.each { |machine, path| machine.run('rm', '-r', path) }
    end

    private

    def copies
      @machines.flat_map { |machine| [machine].product(machine.run(*COPIES).split) }
    end
  end
end
