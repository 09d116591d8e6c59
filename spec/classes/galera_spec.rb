# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera' do
  dropin = '/etc/systemd/system/mariadb.service.d/50-galera.conf'
  start = '/etc/systemd/system/mariadb.service.d/zz-galera.conf'

  it { is_expected.to compile.with_all_deps }

  it 'lets mariadbd start only while the node is released, and by our program only' do
    is_expected.to contain_file(dropin).with_content(%r{^ConditionPathExists=/var/lib/galera-member/released$})
    is_expected.to contain_file(start).with_content(%r{^ExecStart=$\n^ExecStart=/usr/local/lib/galera/start-mariadbd })
  end

  # From MariaDB 12.3 on the package mariadb-server-galera has a drop-in with an ExecStart, too. systemd reads drop-ins
  # in the order of their names, whatever their folder.
  it "has the last word on what is started, after the package's and an operator's own drop-in" do
    expect([start, 'galera.conf', 'override.conf'].map { |file| File.basename(file) }.max).to eq File.basename(start)
    is_expected.to contain_file(start).that_comes_before("File[#{dropin}]")
    is_expected.to contain_exec('reload systemd for mariadb').that_subscribes_to("File[#{start}]")
  end

  it 'keeps what Galera knows of the others when mariadbd is stopped' do
    is_expected.to contain_file(dropin)
      .with_content(%r{^ExecStop=-/usr/local/lib/galera/galera-unit stopping \$MAINPID$})
  end

  it 'makes a transfer fail that is to be encrypted, if stunnel was removed or SELinux denies it' do
    is_expected.to contain_file(start).with_content(/^Environment=STUNNEL_BIN=stunnel$/)
  end

  it 'lets a start take as long as a transfer of all data, or the others, need' do
    is_expected.to contain_file(dropin).with_content(/^TimeoutStartSec=infinity$/)
  end

  it 'preloads nothing by default' do
    is_expected.to contain_file(dropin).without_content(/GCACHE/)
  end

  context 'with durable_gcache' do
    let(:params) { { durable_gcache: true } }

    it 'installs the library before the drop-in that names it' do
      library = '/usr/local/lib/galera/galera-durable-gcache.so'
      is_expected.to contain_file(library).that_comes_before("File[#{dropin}]")
      is_expected.to contain_file(dropin).with_content(/^Environment=GALERA_GCACHE_LIBRARY=#{library}$/)
    end
  end

  it 'does not read what galera_new_cluster leaves behind' do
    is_expected.to contain_file(dropin).with_content(/^EnvironmentFile=$/)
  end

  # Some commands of the unit run as root, with the same environment.
  it "reads no environment file, since the server's account can write some" do
    is_expected.to contain_file(dropin).without_content(/^EnvironmentFile=./)
  end

  it "gives the watcher's commands root's home, where they look for a login" do
    expect(catalogue.resource('file', dropin)[:content].lines.grep(/^Exec.*galera-watch/))
      .to match([%r{\+/usr/bin/env HOME=/root /}] * 2)
  end

  # systemd before 251 ignores the line with %y.
  it "names the package's unit file first by a specifier that every systemd knows" do
    expect(catalogue.resource('file', dropin)[:content].scan(/^Environment=GALERA_UNIT_FILE=(.*)/).flatten)
      .to eq(%w[/lib/systemd/system/%n %y])
  end

  it 'puts the program there before the drop-in that names it' do
    is_expected.to contain_file('/usr/local/lib/galera/start-mariadbd')
      .with_mode('0755').that_comes_before("File[#{start}]").that_requires('File[/usr/local/lib/galera/galera-unit]')
  end

  { 'x86_64' => 'bin', 'arm64' => 'bin/aarch64', 'aarch64' => 'bin/aarch64' }.each do |processor, folder|
    context "on #{processor}" do
      let(:facts) { { 'os' => { 'family' => 'Debian', 'architecture' => processor } } }

      it do
        is_expected.to contain_file('/usr/local/lib/galera/galera-unit')
          .with_source("puppet:///modules/galera/#{folder}/galera-unit")
      end
    end
  end

  # A run with a cached catalog must not fail because the server is down.
  context 'with the checksum of galera-unit' do
    let(:node) { 'with-checksum.example.com' } # catalogs are cached

    it 'needs nothing of the server but the catalog, once it has the program' do
      Tempfile.create do |checksum|
        File.write(checksum, 'a' * 64)
        allow(Puppet::Parser::Files).to receive(:find_file).and_call_original
        allow(Puppet::Parser::Files).to receive(:find_file).with(/galera-unit\.sha256/, anything)
                                                           .and_return(checksum.path)
        sources = catalogue.resources.select { |resource| resource.type == 'File' && resource[:source] }
        expect(sources.map { |file| file[:checksum_value] }).to eq(['a' * 64])
      end
      is_expected.to contain_file('/usr/local/lib/galera/start-mariadbd').with_content(/\A#!/)
    end
  end

  it 'tells systemd only when the drop-in changed' do
    is_expected.to contain_exec('reload systemd for mariadb')
      .with_refreshonly(true).that_subscribes_to("File[#{dropin}]")
  end

  it "has the server found by the unit's own file, wherever its package put it" do
    is_expected.to contain_file(dropin).with_content(/^Environment=GALERA_UNIT_FILE=%y$/)
                                       .without_content(/GALERA_MARIADBD/)
  end

  context 'with SELinux' do
    let(:facts) { { 'os' => { 'family' => 'RedHat', 'selinux' => { 'enabled' => true } } } }

    it 'has a shell start mariadbd, which then has a domain of its own, and lets that read the key' do
      is_expected.to contain_file(dropin)
        .with_content(%r{^ExecCondition=/usr/libexec/galera/galera-unit fit })
      is_expected.to contain_file(start)
        .with_content(%r{^ExecStart=/bin/sh /usr/libexec/galera/start-mariadbd \$MYSQLD_OPTS})
    end

    it 'lets mariadbd enter the directory of its key under any umask, and leaves the mode of the key alone' do
      is_expected.to contain_file('/var/lib/galera-member/tls')
        .with_seltype('mysqld_etc_t').with_mode('0755').without_recurse
    end

    it 'lets a donor log in at its own server' do
      is_expected.to contain_file('/var/lib/galera-member/galera_member.cil')
        .with_content(/^\(allow mysqld_t self \(unix_stream_socket \(connectto\)\)\)$/)
    end

    it 'installs the policy module until that has succeeded, and again after a change' do
      exec = catalogue.resource('exec', 'label the key of a Galera member for SELinux')
      Dir.mktmpdir do |folder|
        { semodule: "test ! -e #{folder}/broken", restorecon: ':', matchpathcon: 'echo :mysqld_etc_t:' }
          .each { |name, fake| File.write("#{folder}/#{name}", "#!/bin/sh\n#{fake}\n", perm: 0o755) }
        run = ->(part) { system("PATH=#{folder}:$PATH; #{exec[part].gsub('/var/lib/galera-member', folder)}") }
        changes = [%w[galera_member.cil old], %w[galera_member.cil new], %w[broken yes], %w[galera_member.cil newer]]
        in_sync = changes.map do |file, text|
          File.write("#{folder}/#{file}", text)
          %i[unless command unless].map(&run)
        end
        expect(in_sync).to eq([[false, true, true], [false, true, true], [true, false, true], [false, false, false]])
      end
    end

    it "puts the key's label into the policy, so that it survives a relabel" do
      is_expected.to contain_file('/var/lib/galera-member/galera_member.cil')
        .with_content(%r{^\(filecon "/var/lib/galera-member/tls\(/\.\*\)\?" any .* mysqld_etc_t })
      is_expected.to contain_exec('label the key of a Galera member for SELinux')
        .with_command(%r{\Asemodule --install /var/lib/galera-member/galera_member.cil && restorecon -R })
        .that_requires('File[/var/lib/galera-member/galera_member.cil]')
    end
  end

  context 'when on SUSE' do
    let(:facts) { { 'os' => { 'family' => 'Suse' } } }

    it "keeps the unit from starting a server of its own after an update, and upgrades the member's server" do
      is_expected.to contain_file(dropin)
        .with_content(%r{^ExecCondition=\+/usr/bin/rm -f /var/lib/misc/.mariadb_run_upgrade$})
        .with_content(%r{^ExecStartPost=-\+/usr/bin/setpriv --reuid=mysql .* /usr/bin/mariadb-upgrade })
    end
  end

  it { is_expected.to contain_file(dropin).without_content(/upgrade/) }

  it 'does not recommend MYSQLD_OPTS, which MariaDB 12.3 deprecates' do
    is_expected.to contain_file(start).without_content(/^#.*MYSQLD_OPTS/)
  end

  context 'without SELinux' do
    it { is_expected.not_to contain_file('/var/lib/galera-member/tls') }
  end

  # As the packages of Debian 14 and Ubuntu 26.04 have one.
  context 'with AppArmor' do
    let(:facts) { { 'galera_apparmor' => true } }
    let(:rules) { '/var/lib/galera-member/apparmor' }

    it 'lets a confined mariadbd read the key and be loaded with a snapshot, and run no further program' do
      is_expected.to contain_file(rules)
        .with_content(%r{^/var/lib/galera-member/tls/\* r,$}).with_content(%r{^/run/galera-load/\*\* rwk,$})
        .without_content(/x,$/)
    end

    it "allows restores and copies beside the packages' data directories" do
      is_expected.to contain_file(rules).with_content(%r{^"/var/lib/mariadb\.\{restore,copy,.*\}/\*\*" rwk,$})
    end

    context 'with another data directory' do
      let(:facts) { super().merge('galera_datadir' => '/srv/my [data]') }

      it { is_expected.to contain_file(rules).with_content(%r{^"/srv/my \\\[data\\\]\.\{restore,}) }
    end

    it 'adds one line to what the operator allows, and loads a profile that is there' do
      is_expected.to contain_exec('include the rules of a Galera member for AppArmor')
        .with_command(%(echo 'include if exists "#{rules}"' >> /etc/apparmor.d/local/mariadbd))
        .with_unless("grep -qs '#{rules}' /etc/apparmor.d/local/mariadbd")
        .that_requires("File[#{rules}]").that_notifies('Exec[load the AppArmor profile of mariadbd]')
      is_expected.to contain_exec('load the AppArmor profile of mariadbd')
        .with_refreshonly(true).that_subscribes_to("File[#{rules}]")
    end
  end

  context 'without AppArmor' do
    it { is_expected.not_to contain_file('/var/lib/galera-member/apparmor') }
  end

  context 'with another service and server' do
    let(:params) { { service_name: 'mariadb-custom', mariadbd: '/opt/mariadb/bin/mariadbd' } }

    it { is_expected.to compile.with_all_deps }

    it do
      is_expected.to contain_file('/etc/systemd/system/mariadb-custom.service.d/50-galera.conf')
        .with_content(%r{^Environment=GALERA_MARIADBD=/opt/mariadb/bin/mariadbd$})
    end
  end

  context 'with a service name that would leave the directory' do
    let(:params) { { service_name: '../evil' } }

    it { is_expected.to compile.and_raise_error(/service_name/) }
  end
end
