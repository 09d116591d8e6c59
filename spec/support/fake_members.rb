# frozen_string_literal: true

require 'puppet'
require 'timeout'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative 'fake_member'

# A running cluster of three FakeMembers in the real daemon, with the plans of this module.
class FakeMembers
  NAMES = %w[db1.example.com db2.example.com db3.example.com].freeze
  WATCH_INTERVAL = 0.05

  # [certname, task] of each order that was done
  attr_reader :work

  def self.bundle
    @bundle ||= PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => File.expand_path('../..', __dir__))
  end

  # +daemon+: a ReusableDaemon. +parameters+: by certname, those of a member that are not as usual.
  # +declaration+: the bundle and the parameters of the cluster.
  def initialize(daemon, parameters = {}, declaration = [self.class.bundle])
    @daemon = daemon.serve(*declaration)
    @work = []
    @members = NAMES.to_h { |name| [name, FakeMember.new(daemon, name, @work)] }
    @members.each { |name, member| member.join(**parameters.fetch(name, {})) }
    %i[report_state step].each { |action| @members.each_value(&action) }
    @thread = Thread.new do
      until @stopping
        @members.each_value(&:step)
        sleep WATCH_INTERVAL
      end
    end
  end

  def [](name)
    @members.fetch(name)
  end

  def stop
    @stopping = true
    @thread.join
  end

  def overview
    @daemon.get("#{ReusableDaemon::CLUSTER}/overview")
  end

  def planned
    overview['members'].map { |member| member['planned'] }
  end

  # Oldest first, as "member text"
  def timeline
    events = @daemon.get("#{ReusableDaemon::CLUSTER}/timeline")['events']
    events.reverse.map { |event| event.values_at('member', 'text').compact.join(' ') }
  end

  # As an operator
  def request(input, value)
    @daemon.parse(@daemon.post("#{ReusableDaemon::CLUSTER}/inputs/#{input}", { value: value }))
  end

  # The response to a dry run
  def preview(input, value)
    @daemon.post("#{ReusableDaemon::CLUSTER}/inputs/#{input}", { value: value, dry_run: true })
  end

  # Yields the overview at each change until the block returns true.
  def await
    Timeout.timeout(60) do
      since = nil
      loop do
        all = @daemon.get("/plan/v1/overview?wait_ms=200#{since}")
        break if yield all['clusters'].first

        since = "&since=#{all['revision']}"
      end
    end
  rescue Timeout::Error
    raise "the cluster did not get there; its timeline is:\n#{timeline.join("\n")}"
  end

  # The watchers report these roles, and that a load balancer checks them.
  def elect(*roles, **fields)
    @members.values.zip(roles) { |member, role| member.election = { writer: role, writer_checked: true, **fields } }
    await { |now| now['members'].map { |row| row['writer'] } == roles }
  end

  def await_health(health)
    await { |now| now['health'] == health }
  end
end
