# frozen_string_literal: true

require 'spec_helper'

# What each type of the module takes, and what it refuses.
member = { 'certname' => 'db1.example.com', 'address' => '192.0.2.11' }
map = { 'version' => 1, 'size' => 3, 'members' => { 0 => member } }
grant = { 'grant' => 'cluster_1.0.1', 'boot_id' => 'b' }
decision = { 'decision' => 'exclude', 'member' => 'db3', 'by' => 'root', 'round' => 2, 'known' => {} }
outlook = { 'primaries' => [], 'obstacle' => { 'for' => 'db3', 'risk' => 'its rows', 'next' => 'run its agent' } }
report = { 'boot_id' => 'b', 'running' => true, 'held' => false, 'user_data' => true, 'seqno' => 7 }
account = { 'account' => 'galera_sst_1', 'sealed' => 'MIIB' }
order = { 'account' => 'galera_sst_1', 'version' => 1, 'readers' => ['a certificate'] }
state = { 'certificate' => 'a certificate', 'account' => nil, 'accepted' => nil, 'synced' => true }
component = { 'state_uuid' => 'u', 'from' => 3, 'to' => 9, 'since' => 1, 'members' => ['db1'] }
start = { 'id' => 'emergency-1', 'number' => 1, 'seqno' => 7, 'present' => ['db1'], 'absent' => [] }
clearance = { 'announced' => {}, 'obstacles' => {}, 'cancelled' => {}, 'trial' => 'db1' }
hidden = Puppet::Pops::Types::PSensitiveType::Sensitive
keyring = { 'origin' => 'a', 'revision' => 1, 'version' => 1, 'current' => 'puppet', 'next' => hidden.new('b') }
tls = { 'certificate' => '/a.pem', 'key' => '/a.key', 'names' => ['db'] }
period = { 'hours' => '22:00-04:00', 'days' => ['Friday'], 'time_zone' => 'UTC' }
rule = { 'name' => 'monitoring', 'routes' => '/metrics' }

addresses = ['db3', 'db_3.example.com', 'db3.example.com.', '3.example', 'a.b-c.d', '10.0.0.1', '127.0.0.1', 'fd00::11',
             '[fd00::11]', '::1', '2001:DB8:0:1:2:3:4:5', '1::']
no_addresses = ['', '10.0.0.1:5567', 'db3:4567', '[fd00::11]:4567', '[fd00::11', 'fd00::11]', 'fd00::11/64', '0.0.0.0',
                '10.0.0.256', '010.0.0.1', '10.0.1', '1234', '10.0.0.1.', '::', '[::]', 'fe80::1', 'fe80::1%eth0',
                '1:2', '1::2::3', ':::1', '1:2:3:4:5:6:7:8:9', 'db 3', "db3\n", 'db3,db4', 'gcomm://db3', '-db3',
                '.db3']

types = {
  'Absolute_path' => [['/', '/var/lib/mysql'], ['var/lib', '', "/a\n", '/a b', '/$HOME']],
  'Address' => [addresses, no_addresses],
  'Announcement' => [[{}, { 'read_only' => true, 'events' => ['a.b'] }], [{ 'events' => 'a.b' }, { 'weight' => 0 }]],
  'Authorization_rule' => [[rule, rule.merge('allow' => '*.example.com', 'deny' => ['web1'])],
                           [rule.merge('name' => ''), rule.merge('routes' => []), rule.merge('permit' => 'all')]],
  'Cast' => [[[0, 1]], [[0, 0], [-1, 3], [1]]],
  'Clearance' => [[clearance], [clearance.merge('obstacles' => { 'db1' => { 'reason' => 'no quorum' } }), {}]],
  'Cluster_title' => [['cluster_1', 'a', 'shop.eu', 'a' * 32], ['', '../x', '.a', 'a b', 'a' * 33]],
  'Component' => [[component], [component.merge('to' => nil), component.merge('members' => 'db1')]],
  'Duty' => [%w[writer readers donor backup], ['leader']],
  'Duty_limit' => [[{ 'level' => 'last', 'code' => 'disk_full' }], [{ 'level' => 'yes', 'code' => 'disk_full' }]],
  'Decision' => [[decision, decision.merge('decision' => 'forget')], [decision.merge('decision' => 'pardon'), {}]],
  'Desired_role' => [[0, 2, 'any', 'follower'], [-1, 'leader', nil]],
  'Emergency' => [[{}, { 'line' => 1, 'void_lines' => { 'db2' => 7 }, 'start' => start }], [{ 'line' => 0 }]],
  'Emergency_start' => [[start, start.merge('seqno' => -1)], [start.merge('number' => 0), start.merge('id' => '')]],
  'Grant' => [[grant, grant.merge('silent' => ['db3'])], [{ 'grant' => 'g' }, grant.merge('nonce' => '')]],
  'Job' => [[{ 'id' => 'a1', 'members' => ['db1'], 'options' => '{}' }], [{ 'id' => 'a1', 'members' => ['db1'] }]],
  'Job_state' => [[{ 'id' => 'a1', 'state' => 'done' }], [{ 'id' => 'a1', 'state' => 'late' }]],
  'Acceptable_check' => [%w[standby], %w[cluster_down typo]],
  'Required_check' => [%w[cluster_down], %w[standby]],
  'Check' => [%w[standby cluster_down], %w[typo]],
  'Accepted_check' => [[{ 'code' => 'room', 'member' => 'db1' }], [{ 'code' => 'blocked' }, { 'member' => 'db1' }]],
  'Proxy_address' => [%w[*:3306 :3306 127.0.0.1:3306], %w[* 3306 **:3306]],
  'Listen_address' => [['0.0.0.0:8146', '[::]:8146', 'puppet:1'], ['8146', ':8146', '0.0.0.0', '::1:8146']],
  'Member' => [[member, member.merge('arbitrator' => true)], [member.merge('address' => ''), member.merge('x' => 1)]],
  'Member_map' => [[map], [map.merge('version' => 0), map.merge('members' => { -1 => member })]],
  'Obstacle' => [[{ 'reason' => 'a', 'next' => 'b', 'deferred' => true }], [{ 'reason' => 'a' }]],
  'Orchestrator_url' => [['https://puppet.example.com:8146', %w[https://a:8146 https://b:8146]],
                         ['http://puppet:8146', 'https://puppet:8146/', 'puppet', [], %w[https://a:8146 b]]],
  'Outlook' => [[outlook, { 'primaries' => ['db1'] }], [{ 'primaries' => [''] }, outlook.merge('obstacle' => {})]],
  'Option_value' => [['', 'Passw#ord', 1, 1.5, true, hidden.new('a b')], ["1\n[x]", nil, [], {}, hidden.new("a\n")]],
  'Order' => [[{ 'id' => '0.1', 'task' => 'stop', 'members' => 1 }],
              [{ 'id' => '0.1', 'task' => 'halt', 'members' => 1 }, { 'id' => '0.1', 'task' => 'stop' }]],
  'Override_options' => [[{}, { 'mysqld' => { 'max_connections' => 300, 'sql-mode' => '', 'bind' => true } },
                          { 'mysqld_safe' => { 'replicate-do-db' => %w[a b], 'log-error' => nil, 'nice' => '0' } }],
                         [{ 'mysqld' => 'x' }, { 'mysqld' => { 'a' => "1\n[x]" } }, { "a]\n" => {} },
                          { 'mysqld' => { 'a' => [nil] } }, { 'mysqld' => { '!includedir' => '/etc' } }]],
  'Pause' => [[{ 'id' => '0.1', 'text' => 'paused by root' }], [{ 'id' => '0.1' }]],
  'Peers' => [['a', ['*.example.com', { 'extensions' => { 'pp_role' => 'db' } }]], ['', [], [{ 'extensions' => {} }]]],
  'Period' => [[period, { 'hours' => '00:00-24:00' }],
               [{}, { 'hours' => '02:00-02:00' }, { 'hours' => '24:00-01:00' }, period.merge('days' => [])]],
  'Postgresql' => [[{ 'hosts' => ['pg1', '[fd00::5]:5433', '/run/postgresql'], 'sslmode' => 'verify-ca' }],
                   [{}, { 'hosts' => [] }, { 'hosts' => ['a,b'] }, { 'hosts' => ['a'], 'password' => 'x' },
                    { 'hosts' => ['a'], 'sslmode' => 'prefer' }]],
  'Rebuild' => [[{ 'id' => '0.1' }, { 'id' => '0.1', 'from' => 'db2', 'discard' => true }], [{ 'from' => 'db2' }]],
  'Client_certificate' => [[{}, { 'expires' => 2, 'renew_from' => 1 }], [{ 'expires' => 'soon' }]],
  'Client_tls' => [[tls], [tls.merge('names' => []), tls.merge('key' => nil)]],
  'Key_state' => [[{ 'loaded' => true, 'entropy' => hidden.new('a') }], [{ 'loaded' => true, 'entropy' => 'a' }]],
  'Keyring' => [[keyring], [keyring.merge('next' => 'a plain secret')]],
  'Replication' => [%w[plain both tls], ['none', '']],
  'Report' => [[report, report.merge('replication' => 'tls')], [report.merge('seqno' => 'x'), {}]],
  'Repository' => [['/mnt/backup', 's3://backups', 's3://backups/a/b', 'sftp://u@host/a', 'sftp://u@[::1]:23/~/a'],
                   ['backup', 's3://', 'sftp://host/a', 'sftp://u:password@host/a', 'sftp://u@host', "/a\n", 'r:a']],
  'Rolling::Answer' => [[{ 'run' => 'r', 'away' => [] }], [{ 'run' => 'r', 'away' => [], 'refusal' => 'no' }]],
  'Rolling::Refusal' => [%w[paused too_late], ['no', nil]],
  'Rolling::Report' => [[{ 'run' => 'r', 'pending' => true, 'asks' => false, 'away' => 'down' }], [{ 'run' => 'r' }]],
  'Service_name' => [%w[mariadb mariadb@1], ['mariadb.service', '', '../evil', 'a b']],
  'Shared' => [[{ 'seqno' => -1, 'invocation' => nil }], [{ 'seqno' => -2, 'invocation' => nil }, 1]],
  'Sst_account' => [[account], [account.merge('sealed' => ''), { 'account' => 'a' }]],
  'Site' => [[{ 'cluster' => 'c', 'monitors' => [] }], [{ 'cluster' => 'c' }]],
  'Sst_method' => [%w[rsync mariabackup], %w[mysqldump xtrabackup]],
  'Sst_order' => [[order], [order.merge('version' => 0), order.merge('readers' => [])]],
  'Sst_state' => [[state], [state.merge('synced' => nil)]],
  'Window' => [[period, [period, period]], [[], '22:00-04:00']]
}

RSpec.describe 'the types of the module' do
  environment = Puppet::Node::Environment.create(:specs, [FIXTURE_MODULES])
  loaders = Puppet::Pops::Loaders.new(environment)

  types.each do |name, (allowed, refused)|
    it "Galera::#{name}" do
      Puppet.override(current_environment: environment, loaders: loaders) do
        type = Puppet::Pops::Types::TypeParser.singleton.parse("Galera::#{name}", loaders.private_environment_loader)
        expect(allowed).to all(satisfy { |value| type.instance?(value) })
        expect(refused.select { |value| type.instance?(value) }).to be_empty
      end
    end
  end

  it 'are all told of here' do
    files = Dir.glob('**/*.pp', base: File.join(MODULE_ROOT, 'types'))
               .map { |file| file.delete_suffix('.pp').split('/').map(&:capitalize).join('::') }
    expect(types.keys).to match_array(files)
  end
end
