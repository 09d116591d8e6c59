# frozen_string_literal: true

# `puppet galera doctor` on a neglected cluster.
module Lab
  # The planted problems.
  class Scenario
    NEGLECTED_NODE = <<~PUPPET.freeze
      node /^db\\d+\\.#{Regexp.escape(Settings::DOMAIN)}$/ {
        class { 'galera::member':
          cluster                => 'cluster_1',
          snapshot               => lookup('lab::snapshot'),
          wsrep_provider_options => 'gcache.size=2M',
        }
      }
    PUPPET
    # A full backlog is a fake of a firewall: the kernel drops further requests.
    FAKE_FIREWALL = "s = TCPServer.new('0.0.0.0', 4568); s.listen(0); c = TCPSocket.new('127.0.0.1', 4568); sleep"
    PLANTED_SQL = <<~SQL
      CREATE DATABASE bad; USE bad; CREATE TABLE own (a INT) ENGINE=MyISAM;
      CREATE TABLE keyless AS SELECT REPEAT('planted row', 90) a FROM seq_1_to_10000;
      CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO SET @password = 'planted secret';
      SET GLOBAL innodb_flush_log_at_trx_commit = 2, GLOBAL wsrep_provider_options = 'pc.weight=2'
    SQL
    PLANTED_FINDINGS = [/\[engines\] db1.*`own`/, /\[primary_keys\] db1.*db2.*`keyless`/, /tidy.* runs on no member/,
                        /\[weight\] db1/, /gcache lasts/, /db1.*innodb_flush_log_at_trx_commit = 2/,
                        /db3.*disabled agent/, /\[ports\] db1.*port 4568/, /\[room\] db2/, /\[upgrade\] db2/,
                        /\[backup\]/, /\[standby\]/, /^not checked:\n  \[member\] db3/].freeze

    private

    def with_planted_problems
      copies = (1..3).map { |number| "/var/lib/mysql.diverged-#{number}" }
      as_root(member(1), PLANTED_SQL)
      member(2).run('systemd-run', '--unit=fake-firewall', 'ruby', '-rsocket', '-e', FAKE_FIREWALL)
      member(2).run('mkdir', *copies)
      member(2).write('/etc/mysql/conf.d/planted.cnf', "[mysqld]\nmax_tmp_tables = 32\n")
      member(3).run('puppet', 'agent', '--disable')
      yield
      as_root(member(1), 'DROP DATABASE bad; SET GLOBAL innodb_flush_log_at_trx_commit = 1, ' \
                         "GLOBAL wsrep_provider_options = 'pc.weight=1'")
      member(2).run('systemctl', 'stop', 'fake-firewall')
      member(2).run('rm', '-r', '/etc/mysql/conf.d/planted.cnf', *copies)
      member(3).run('puppet', 'agent', '--enable')
    end

    def expect_planted_findings
      await_status(/\A\S+ healthy/, /disabled agent/, /tidy/, /gcache/)
      server.machine.run('rm', '-f', '/root/bundle.json')
      report = planned('doctor', '--bundle', '/root/bundle.json', exit_code: 2)
      note report
      missed = PLANTED_FINDINGS.reject { |pattern| report[pattern] }
      expect missed.empty?, "the doctor has missed #{missed}"
      bundle = server.machine.run('cat', '/root/bundle.json')
      expect bundle.include?('"gcache.size": "2M"') && !bundle.match?(/planted (row|secret)/), bundle
    end
  end

  Scenario.define 'doctor', 'the doctor finds each planted problem' do
    with_other_hosts do
      form_cluster_with(Scenario::SINGLE_ORCHESTRATOR, Scenario::NEGLECTED_NODE)
      with_planted_problems { expect_databases_untouched { expect_planted_findings } }
    end
  end
end
