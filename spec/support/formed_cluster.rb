# frozen_string_literal: true

require 'json'
require 'puppet'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative 'daemon'
require_relative 'scripted_member'

# A cluster of three in the real daemon, with the plans of this module. Its members say what those of the
# recording said (native/tests/testdata/orchestrator).
class FormedCluster
  ROOT = File.expand_path('../..', __dir__)
  TITLE = 'cluster_1'
  SERVES = { server: 'running', cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3, seqno: 42,
             state_uuid: '6b5ee0d5-0d1c-11ef-8a3e-7a3a6c1b0c1d', read_only: false, sql: 'ok', agent: 'idle',
             client: 'served' }.freeze

  attr_reader :daemon, :members

  # +root+: the source whose plans and recording are used.
  def initialize(root: ROOT)
    # Called as in Daemon.
    recording = File.read(File.join(root, 'native/tests/testdata/orchestrator/formation.json'))
    exchanges = JSON.parse(recording.gsub('Galera::Cluster[', 'Cluster['))['exchanges']
    joins = exchanges.flat_map { |one| one['messages'] }.select { |message| message['kind'] == 'join' }
    joins.each { |message| message['value']['module_release'] = ScriptedMember::RELEASE }
    files = PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => root)['files']
    @daemon = Daemon.new(title: TITLE, plan: 'galera::cluster', parameters: { cluster_size: 3, own_keys: false },
                         files: files.to_h { |file| file.values_at('path', 'text') })
    @members = exchanges.to_h { |one| [one['certname'], Member.new(@daemon, one)] }.sort.to_h
    @daemon.start
    exchanges.each { |one| @members[one['certname']].say(one['messages']) }
  end

  # What the watcher of a member sees; its agent's answer.
  def see(certname, changes = {})
    more = changes.slice(:details, :gauges, :work)
    @members.fetch(certname).see(SERVES.merge(changes).reject { |name, _| more.key?(name) }, more)
  end

  def get(path)
    answer = @daemon.call('GET', path, @daemon.own)
    raise answer.body unless answer.code == '200'

    answer.body
  end

  def stop
    @daemon.stop
  end

  # One that says what was recorded.
  class Member
    def initialize(daemon, recorded)
      @daemon = daemon
      @certname, @resource, @plan = recorded.values_at('certname', 'resource', 'plan')
      @identity = daemon.identity(@certname)
      @admission = daemon.admission(@certname, TITLE, @resource)
      @incarnation = OpenSSL::Digest::MD5.hexdigest(@certname)
      @said = @heard = @epoch = 0
    end

    def say(messages)
      numbered = messages.map { |message| { sequence: @said += 1 }.merge(message) }
      answer = post('exchange', incarnation: @incarnation, epoch: @epoch, plan: @plan, bundle: 'spec', wait_ms: 0,
                                admission: @admission, messages: numbered, acknowledged: @heard)
      @epoch = answer['epoch']
      @heard = answer['messages'].last['sequence'] unless answer['messages'].empty?
    end

    def see(seen, more = {})
      post('watch', known: '', wait_ms: 0, seen: seen, **more)
    end

    private

    def post(what, body)
      target = "/plan/v1/processes/#{@certname}/#{ERB::Util.url_encode(@resource)}/#{what}"
      answer = @daemon.call('POST', target, @identity, JSON.generate({ protocol: 1, cluster: TITLE, **body }))
      raise answer.body unless answer.code == '200'

      JSON.parse(answer.body)
    end
  end
end
