# frozen_string_literal: true

require_relative 'support/site'

RSpec.describe 'a promotion of another PostgreSQL server' do
  let(:primary) { postgres }
  let(:replication) { proxy(primary) }
  let(:replica) { part(primary.start_standby(through: replication.port)) }
  let(:path_of_second) { proxy(replica) }
  let(:first) { orchestrator('puppet1', primary, replica) }
  let(:second) { orchestrator('puppet2', primary, path_of_second) }

  before do
    [first, second].each { |one| one.declare(tiny_cluster('a')) }
    first.start.await_role('active')
    second.start.await_role('standby')
    eventually('a round of the active one') { first.json('/plan/v1/orchestrators')['orchestrators'].size == 2 }
    eventually('the replica') { store(replica, 'commits') == store(primary, 'commits') }
  end

  def store(server, column)
    Integer(server.sql("SELECT #{column} FROM plan_orchestrator.store"))
  end

  def await_commit(server)
    before = store(server, 'commits')
    yield
    eventually('a commit') { store(server, 'commits') > before }
  end

  def switch_over
    primary.stop('INT')
    await_commit(replica) { replica.promote }
  end

  def rolled_back?(server = replica)
    server.sql("SELECT encode(facts, 'escape') FROM plan_orchestrator.declarations").include?('memory_lost_at')
  end

  it 'is no rollback if nothing was lost, and leaves the epoch of the old primary behind', :quick do
    epoch = store(primary, 'epoch')
    switch_over
    expect(rolled_back?).to be(false)
    expect(store(replica, 'epoch')).to be > epoch + 65_535
  end

  it 'S19: is a rollback if the last commit was lost', :quick do
    second.stop
    eventually('the replica') { replica.sql('SELECT count(*) FROM plan_orchestrator.orchestrators') == '1' }
    replication.cut
    await_commit(primary) do
      first.declare(tiny_cluster('a', 2))
      first.signal('HUP')
    end
    primary.stop
    await_commit(replica) { replica.promote }
    expect(rolled_back?).to be(true)
  end

  it 'S19: is a rollback if an orchestrator does not reach the new primary' do
    path_of_second.cut
    switch_over
    expect(rolled_back?).to be(true)
  end

  it 'S19: is a rollback if an orchestrator was restarted, and has forgotten its commits' do
    primary.stop('INT')
    first.stop('KILL')
    first.start
    switch_over
    expect(rolled_back?).to be(true)
  end

  it 'S19: is a rollback if the old primary still accepts writes' do
    await_commit(replica) { replica.promote }
    expect(rolled_back?).to be(true)
  end

  it 'S19: makes a later return to the old primary a rollback' do
    switch_over
    active = eventually('a takeover') { [first, second].find { |one| one.role == 'active' } }
    [first, second, replica].each(&:stop)
    primary.start
    await_commit(primary) { active.start }
    expect(rolled_back?(primary)).to be(true)
  end
end
