# frozen_string_literal: true

require 'digest'

# A cluster's own keys: whom they keep out, and how they change.
module Lab
  # What these have in common.
  class Scenario
    TLS = '/var/lib/galera-member/tls'
    GUEST = '/var/lib/guest'
    OTHER_CLUSTER = <<~PUPPET.freeze
      galera_certificate { 'other':
        directory => '#{GUEST}',
        keys      => { origin => 'other', revision => 1, version => 1, current => Sensitive('of another cluster') },
      }
    PUPPET
    # With this line in its script, a donor waits, and its joiner listens meanwhile.
    HOLD_DONOR = '1a while [ -e /etc/lab-hold ]; do sleep 1; done'

    private

    def keyring(machine)
      JSON.parse(machine.run('cat', "#{TLS}/keyring.json")).fetch('keyring')
    end

    def await_keys(revision, machines = cluster.members)
      Shell.wait_until("revision #{revision} of the keys", seconds: PLANNED_SECONDS, every: 2) do
        machines.all? { |machine| keyring(machine)['revision'] == revision }
      end
      await_status(/\A\S+ healthy/, /\A(?!.*old keys)/m)
    end

    # What the members' entropy in a copy of the store would give as a secret
    def secrets_from_store
      server.machine.run('plan-orchestrator', 'backup', '--force', '/root/store-copy')
      found = server.machine.run('grep', '-aoP', 'entropy.{0,80}?\K[0-9a-f]{64}', '/root/store-copy').split.uniq
      expect found.size >= MEMBERS, "the copy of the store lacks the members' entropy"
      found.permutation(MEMBERS).map { |parts| Digest::SHA256.hexdigest(parts.join) }
    end

    def puppet_file(machine, setting)
      machine.run('cat', machine.run(*machine.puppet, 'config', 'print', setting).strip)
    end

    def files_of_mysql_with(machine, text)
      machine.try('runuser', '-u', 'mysql', '--', 'grep', '-rlsF', '--devices=skip', '--file=-',
                  '/etc', '/var/lib', '/var/cache/puppet', '/var/log', '/run', '/tmp', input: text).out.split
    end

    def expect_secrets_hidden_from_mysql(machine)
      [puppet_file(machine, 'hostprivkey').lines[-4], keyring(machine)['current']].each do |secret|
        found = files_of_mysql_with(machine, secret)
        expect found.empty?, "mysql can read a secret of root in #{found.join(', ')}"
      end
    end

    # A server with this key and certificate, which trusts the members
    def joins_with?(machine, pem)
      machine.write("#{GUEST}/member.pem", pem)
      machine.write("#{GUEST}/ca.pem", member(1).run('cat', "#{TLS}/ca.pem"))
      options = "socket.ssl_key=#{GUEST}/member.pem;socket.ssl_cert=#{GUEST}/member.pem;" \
                "socket.ssl_ca=#{GUEST}/ca.pem;pc.wait_prim_timeout=PT3S;pc.recovery=no;pc.weight=0"
      machine.run('chown', '-R', 'mysql', GUEST)
      result = machine.try('timeout', '--kill-after=20', '15', 'mariadbd', '--user=mysql', '--skip-log-error',
                           "--wsrep-provider-options=#{options}")
      File.write(File.join(log_dir, 'guests.log'), result.err, mode: 'a')
      result.err.include?('view_id(PRIM')
    end

    def expect_only_members_to_join(guest)
      guest.run(*guest.puppet, 'apply', '--execute', OTHER_CLUSTER)
      { 'the key of a removed member' => guest.run('cat', "#{TLS}/member.pem"),
        'a key of another cluster' => guest.run('cat', "#{GUEST}/member.pem"),
        'a Puppet certificate' => puppet_file(guest, 'hostprivkey') + puppet_file(guest, 'hostcert') }
        .each { |what, pem| expect !joins_with?(guest, pem), "a server with #{what} has joined" }
      expect joins_with?(guest, member(1).run('cat', "#{TLS}/member.pem")), "not even a member's key is accepted"
    end

    def expect_transfer_port_to_refuse(guest, joiner:, donor:)
      donor.write('/etc/lab-hold', '')
      donor.run('sed', '-i', HOLD_DONOR, '/usr/bin/wsrep_sst_rsync')
      joiner.run('sh', '-c', 'systemctl stop mariadb && rm /var/lib/mysql/grastate.dat')
      joiner.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
      expect_key_and_password_to_be_needed(guest, joiner)
      donor.run('rm', '/etc/lab-hold')
      joiner.run('timeout', '180', 'systemctl', 'start', Settings::MARIADB_UNIT)
    end

    # stunnel checks the key. With a member's key, the guest gets as far as rsync, which asks for the password.
    def expect_key_and_password_to_be_needed(guest, joiner)
      borrowed = '/root/borrowed.pem'
      guest.write(borrowed, joiner.run('cat', "#{TLS}/member.pem"))
      list = lambda do |key, path = ''|
        guest.try('env', "RSYNC_CONNECT_PROG=openssl s_client -quiet -cert #{key} -connect %H:4444",
                  '/usr/local/lib/galera/sst/rsync', "rsync://#{joiner.address}:4444/#{path}")
      end
      Shell.wait_until('the joiner to listen', seconds: 90, every: 1) { list.call(borrowed).ok? }
      expect !list.call("#{TLS}/member.pem").ok?, 'the joiner accepts the key of a removed member'
      refusal = list.call(borrowed, 'rsync_sst/').err
      expect refusal.include?('auth failed'), "the joiner does not refuse a removed member: #{refusal}"
    end

    # db3 leaves with its Puppet certificate, after it has learnt of the new authority.
    def move_keys_halfway
      declare_cluster({ 'own_keys' => true }, BY_BACKUP)
      [1, 3].each { |number| expect_ok run_agent(member(number)) }
      member(3).shut_down
      [2, 1].each { |number| expect_ok run_agent(member(number)) }
      expect keyring(member(1))['previous'] == 'puppet', 'db1 does not use the new keys yet'
      note await_status(/their change waits for db3/)
    end

    def form_with_puppet_keys
      fresh_cluster(BY_BACKUP.merge('cluster_parameters' => { 'own_keys' => false }))
      self.class.spoilt = true
      expect_ok [orchestrator_run, *run_together]
      complete_address_lists
      found = files_of_mysql_with(member(1), puppet_file(member(1), 'hostprivkey').lines[-4])
      expect found == ["#{TLS}/member.pem"], "the cluster does not use Puppet's key: #{found}"
    end
  end

  Scenario.define 'keys-lost-store', 'the members bring the keys back, a new machine gets them, and they change' do
    with_ledger do
      self.class.spoilt = true
      before = keyring(member(1))
      with_orchestrator_stopped { |host| host.run('sh', '-c', "rm -f #{Scenario::STORE} #{Scenario::STORE}-*") }
      expect_databases_untouched { expect_ok run_on([member(1), member(2)]) }
      come_back_with_new_disk(3)
      expect keyring(member(3)) == before, 'the new machine has other keys'
      known = [before['current'], *secrets_from_store]
      declare_cluster({ 'key_version' => 2 })
      await_keys(4)
      expect !known.include?(keyring(member(1))['current']), 'the keys follow from an earlier copy of the store'
    end
  end

  Scenario.define 'keys-members-only',
                  'the keys change for a removed member, in spite of a lost store; then only members can join' do
    manual_runs
    formed_cluster
    self.class.spoilt = true
    complete_address_lists
    expect_secrets_hidden_from_mysql(member(1))
    rest = [member(1), member(2)]
    declare_cluster({}, 'cluster_size' => 2)
    server.environment.write_node(member(3).certname, 'member_parameters' => { 'ensure' => 'absent' })
    expect_ok run_on([member(3)])
    with_orchestrator_stopped { |host| host.run('sh', '-c', "rm -f #{Scenario::STORE} #{Scenario::STORE}-*") }
    expect rest.all? { |machine| keyring(machine)['revision'] == 1 }, 'the keys have changed before the loss'
    change(Scenario::WATCHED.merge('cluster_size' => 2))
    keep_ledger(rest) do
      expect_ok run_on(rest)
      await_keys(4, rest)
    end
    expect_transfer_port_to_refuse(member(3), joiner: member(2), donor: member(1))
    expect_only_members_to_join(member(3))
  end

  Scenario.define 'keys-from-puppet', 'a cluster moves to its own keys, with a member away and a power cut halfway' do
    manual_runs
    form_with_puppet_keys
    keep_ledger do |ledger|
      move_keys_halfway
      cut(member(1), member(2))
      boot(*cluster.members)
      change(Scenario::BY_BACKUP.merge(Scenario::WATCHED, 'cluster_parameters' => { 'own_keys' => true }))
      expect_ok run_on(cluster.members)
      await_keys(4)
      ledger.wait_for_rows(5)
    end
    expect_whole(restarts: 0..1)
    expect_secrets_hidden_from_mysql(member(3))
    come_back_with_new_disk(2)
  end
end
