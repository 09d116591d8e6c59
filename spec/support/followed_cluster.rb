# frozen_string_literal: true

require_relative 'loopback_replica'

RSpec.shared_context 'with a replica that has one order' do
  before(:context) { @cluster = ArchivedCluster.new }
  after(:context) { @cluster.stop }

  attr_reader :cluster, :replica

  before do
    cluster.reset
    cluster.sql('CREATE TABLE orders (id INT PRIMARY KEY); INSERT INTO orders VALUES (1); ' \
                'CREATE OR REPLACE USER till@localhost; GRANT ALL ON shop.* TO till@localhost')
    back_up
    @replica = LoopbackReplica.new
    expect_orders '1'
  end

  after { replica.remove }

  def back_up
    cluster.back_up
    cluster.archive(['db1'])
  end

  def write(statements)
    cluster.sql(statements)
    cluster.archive(['db1'])
  end

  def expect_orders(ids, *problems)
    expect(replica.follow).to match_array(problems), -> { replica.problems.inspect }
    expect(replica.sql('SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders', user: 'till')).to eq(ids)
  end

  def insert_as_application
    replica.sql('INSERT INTO shop.orders VALUES (9)', user: 'till')
  end
end
