# frozen_string_literal: true

module Lab
  # The part of the workload with the schema of a web shop. A client replaces its member's order, and completes it in a
  # second transaction. The two share no row: only foreign and unique keys say that the second must wait for the first.
  module WorkloadOrders
    # A completion writes its id to each of these, and the member's next order removes it.
    COMPLETED = %w[order_lines pages logins].freeze
    TABLES = ['stock', 'orders', 'audit', *COMPLETED].freeze
    SCHEMA = <<~SQL
      CREATE SEQUENCE numbers INCREMENT BY 0 NOCACHE;
      CREATE TABLE stock (item INT PRIMARY KEY, sold INT NOT NULL);
      CREATE TABLE orders (uuid %<uuid>s PRIMARY KEY, id BIGINT, member CHAR(8), number BIGINT, KEY (member),
                           label VARCHAR(30) AS (CONCAT('no. ', number)) VIRTUAL, shard INT AS (id MOD 7) STORED);
      CREATE TABLE order_lines (id BIGINT PRIMARY KEY, order_uuid %<uuid>s NOT NULL,
                                FOREIGN KEY (order_uuid) REFERENCES orders (uuid) ON DELETE CASCADE);
      CREATE TABLE pages (id BIGINT PRIMARY KEY, url VARCHAR(1000) UNIQUE) CHARSET utf8mb4;
      CREATE TABLE logins (id BIGINT PRIMARY KEY, name VARCHAR(40) UNIQUE) COLLATE utf8mb4_general_ci;
      CREATE TABLE audit (entry SERIAL PRIMARY KEY, id BIGINT);
      CREATE TRIGGER audited AFTER INSERT ON orders FOR EACH ROW INSERT INTO audit (id) VALUES (NEW.id);
      INSERT INTO stock SELECT seq, 0 FROM seq_1_to_1000
    SQL
    # Older servers with a binary log crash when such transactions conflict (MDEV-33589). The doctor warns of that.
    NUMBER = '/*M!100529 NEXTVAL(numbers) + */ 0'
    QUERY = (TABLES - ['stock']).map { |table| "SELECT '#{table}', id FROM app.#{table}" }.join(' UNION ALL ')

    module_function

    # MariaDB has the type UUID since 10.7.
    def schema(version)
      format(SCHEMA, uuid: version.start_with?('10.5.', '10.6.') ? 'CHAR(36)' : 'UUID')
    end

    # The update takes the appliers long enough for the completion to arrive.
    def order(id, member)
      <<~SQL.lines
        UPDATE stock SET sold = sold + 1
        DELETE FROM orders WHERE member = '#{member}'
        DELETE FROM pages WHERE url = '/#{member}'
        DELETE FROM logins WHERE name = '#{member}'
        INSERT INTO orders (uuid, id, member, number) VALUES (@order := UUID(), #{id}, '#{member}', #{NUMBER})
      SQL
    end

    def completion(id, member)
      <<~SQL.lines
        INSERT INTO order_lines VALUES (#{id}, @order)
        INSERT INTO pages VALUES (#{id}, '/#{member}')
        INSERT INTO logins VALUES (#{id}, '#{id.even? ? member.upcase : member}')
      SQL
    end

    # The sorted rows of QUERY after these WorkloadHistory::Transactions.
    def rows_after(committed)
      rows = committed.select(&:step).group_by(&:member).values.flat_map do |own|
        orders = own.select { |one| one.step == :order }.map(&:id)
        completed = own.map(&:id).max(1) - orders
        ['audit'].product(orders) + ['orders'].product(orders.max(1)) + COMPLETED.product(completed)
      end
      rows.map { |row| row.join(' ') }.sort
    end
  end
end
