# frozen_string_literal: true

require 'set'
require 'puppet'
%w[fence records takeover].each { |name| require "puppet_x/galera/backup/sites/#{name}" }

# Runs the real Fence, Takeover and Records on a fake repository, in every order of their reads and writes. Each can
# lose its power at any of these, and then begins again once.
class TwoSites
  SITES = PuppetX::Galera::Backup::Sites
  MEMBERS = %w[db1 db2].freeze

  # One attempt of an actor. It is run from its start with the answers that it has had, up to its next new operation.
  class Attempt
    def initialize(world, answers)
      @world = world
      @answers = answers
      @known = answers.size
      @index = -1
    end

    def atomically
      return @answers[@index] if (@index += 1) < @known

      throw :waits, :waits if @index > @known
      yield(@world).tap { |answer| @answers << answer }
    end

    def set(key, value)
      atomically { |world| world.store(key, value).then { nil } }
    end
  end

  # Files never change, so reading one is no step of its own.
  FakeRepository = Struct.new(:attempt, :member) do
    def config
      self
    end

    alias_method :storage, :config

    def incoherence; end

    def location; end

    def check_present; end

    def write(path, text)
      attempt.set(path, text)
    end

    def list(_)
      @files = attempt.atomically { |world| world.select { |key, _| key.is_a?(String) } }
    end

    def read_all(paths)
      @files.slice(*paths)
    end
  end

  FakeMarks = Struct.new(:attempt, :member) do
    def to_a
      attempt.atomically { |world| [*world[[:mark, member]]] }
    end

    def add(id)
      change { |marks| marks | [id] }
    end

    def delete(id)
      change { |marks| marks - [id] }
    end

    def change
      attempt.atomically { |world| world.store([:mark, member], yield(world[[:mark, member]].to_a).sort).then { nil } }
    end
  end

  attr_reader :states, :outcomes

  # +actors+: [method, host] of each.
  def initialize(*actors)
    @actors = actors
    @outcomes = Set.new
    start = [{ seqno: 1, cuts: 1 }, actors.map { [0, []] }]
    @states = Set[start]
    open = [start]
    open.concat(successors(*open.pop).select { |state| @states.add?(state) }) until open.empty?
  end

  private

  def successors(world, progress)
    judge(world)
    @outcomes << :no_way_out if progress.all?(&:empty?) && !way_out?(world)
    progress.each_with_index.flat_map do |(number, answers), index|
      next [] unless answers

      moves = [advance(@actors[index], world.dup, number, answers.dup)]
      moves << cut(@actors[index], world) if world[:cuts].positive? && !answers.empty?
      moves.map { |changed, own| [changed.compact, progress.dup.tap { |all| all[index] = own }] }
    end
  end

  def advance((verb, host), world, number, answers)
    waits = catch(:waits) { send(verb, Attempt.new(world, answers), host, number) } == :waits
    [world, waits ? [number, answers] : []]
  rescue PuppetX::Galera::AdvisedError
    [world, []]
  end

  def cut((verb, host), world)
    [world.merge({ cuts: 0 }, verb == :start ? { [:unit, host] => nil } : {}), [1, []]]
  end

  # `promote --undo` on each replica, and `start`
  def way_out?(world)
    after = world.dup
    [[:undo, 'db4'], [:undo, 'db5'], [:start, 'db1']].each do |actor|
      answers = []
      _, (_, answers) = advance(actor, after, 0, answers) while answers
    end
    after[:seqno] > world[:seqno]
  end

  def judge(world)
    promoted = world.select { |key, _| key.is_a?(Array) && key.first == :promoted }.values
    @outcomes << :promoted if promoted.any?
    @outcomes << :started_again if world[:seqno] > 1
    @outcomes << :two_sites if promoted.size + (world.value?(:running) ? 1 : 0) > 1
    @outcomes << :lost_write if promoted.any? { |seqno| seqno < world[:seqno] }
  end

  def fence(attempt, host)
    SITES::Fence.new(SITES::Records.new(FakeRepository.new(attempt, host)), FakeMarks.new(attempt, host))
  end

  def demote(attempt, host, _)
    fence(attempt, host).demote('d', MEMBERS) do
      seqno = attempt.atomically { |world| world[:seqno] unless world[[:unit, host]] }
      { 'state_uuid' => 'u', 'statements' => 0, 'seqno' => seqno || raise(PuppetX::Galera::AdvisedError, 'it runs') }
    end
  end

  # As the unit does. The server takes a write, and stops.
  def start(attempt, host, _)
    attempt.set([:unit, host], :starting)
    fence(attempt, host).pass if FakeMarks.new(attempt, host).to_a.any?
    attempt.atomically { |world| world.update([:unit, host] => :running, seqno: world[:seqno] + 1).then { nil } }
    attempt.set([:unit, host], nil)
  end

  def takeover(attempt, host)
    SITES::Takeover.new(SITES::Records.new(FakeRepository.new(attempt, host)), 'u')
  end

  def promote(attempt, host, number)
    undo(attempt, host, number) if number.positive?
    takeover(attempt, host).claim("#{host}-#{number}") { |seqno| attempt.set([:promoted, host], seqno) }
  end

  def undo(attempt, host, _)
    attempt.set([:promoted, host], nil)
    takeover(attempt, host).withdraw
  end

  def promote_and_undo(attempt, host, number)
    promote(attempt, host, number)
    takeover(attempt, host).announce("#{host}-#{number}")
    undo(attempt, host, number)
  end

  # A drill by `promote --force`, whose server is gone. A member gets `replicas => true` afterwards. The command for
  # drills has no step in the repository.
  def forget_drill(attempt, host, _)
    takeover(attempt, host).announce('f')
    2.times { fence(attempt, 'db1').review }
  rescue SITES::Fence::Closed
    @outcomes << :stopped_by_drill
  end
end
