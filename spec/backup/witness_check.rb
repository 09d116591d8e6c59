# frozen_string_literal: true

# Run by tools/test-backup: a fenced member boots without the repository, and asks its neighbour's real watcher.
require_relative '../../tools/lib/releases'
require_relative '../support/archived_cluster'
require 'puppet_x/galera/backup/sites/guard'
require 'puppet_x/galera/backup/sites/takeover'

RSpec.describe 'a member that boots without the repository' do
  backup = ArchivedCluster::BACKUP
  watcher = File.expand_path('build/release/bin/galera-watch')
  own_folders = %w[/etc/galera-backup /var/lib/galera-archive /var/lib/galera-watch /run/galera-member
                   /run/galera-watch]
  releases = { 'this release' => 'lib', Releases.last => "#{Releases.runnable(Releases.last)}/lib" }
  arm = 'PuppetX::Galera::Backup.then { |backup| backup::Sites::Guard.new(backup::Config.load("nightly")).watch {} }'

  def settings(**changes)
    { 'name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'key' => 'sixteen letters!',
      'repository' => '/srv/share', 'replicas' => true, 'fenced' => true, **changes.transform_keys(&:to_s) }
  end

  define_method(:repository) { |**changes| backup::Repository.new(backup::Config.new(settings(**changes))) }

  define_method(:arming) do |release, **changes|
    ruby = [RbConfig.ruby, '-I', releases.fetch(release), '-r', 'puppet', '-r', 'puppet_x/galera/backup/archiver']
    "echo #{JSON.generate(settings(**changes)).shellescape} > #{backup::Config.path('nightly')}; " \
      "#{ruby.shelljoin} -e #{arm.shellescape}"
  end

  # The neighbour has its own state in a mount namespace, and has just checked its fence.
  define_method(:with_neighbour) do |release = 'this release', **changes, &block|
    script = [*own_folders.map { |folder| "mount -t tmpfs tmpfs #{folder}" }, arming(release, member: 'db2', **changes),
              "exec #{watcher} --no-agent-runs --health-port 9200 --health-address 127.0.0.2"]
    pid = spawn('unshare', '--mount', 'sh', '-ec', script.join('; '), err: '/tmp/neighbour.log')
    Timeout.timeout(60) { sleep 0.1 until system('bash', '-c', ': < /dev/tcp/127.0.0.2/9200', err: File::NULL) }
    block.call
  ensure
    Process.kill('KILL', pid)
    Process.wait(pid)
  end

  # Returns :starts, :waits or :refuses. The first line of the journal has the decision.
  define_method(:start) do |release|
    command = [RbConfig.ruby, "#{releases.fetch(release)}/puppet_x/galera/background/main.rb", 'fence', 'nightly']
    Open3.popen2e({ 'INVOCATION_ID' => 'start-1' }, *command) do |_, journal, process|
      next :waits if Timeout.timeout(60) { journal.gets }&.include?('the server waits')

      process.value.success? ? :starts : :refuses
    ensure
      Process.kill('KILL', process.pid) if process.alive?
    end
  end

  def boot(release = 'this release')
    system('mount', '-t', 'tmpfs', 'tmpfs', '/srv/share', exception: true)
    start(release)
  ensure
    system('umount', '/srv/share', exception: true)
  end

  define_method(:promote) { backup::Sites::Takeover.new(backup::Sites::Records.new(repository), 'u').announce('a1') }

  before do
    FileUtils.rm_rf([*own_folders, '/srv/share', '/srv/other'])
    FileUtils.mkdir_p(own_folders)
    File.write('/etc/mysql/mariadb.conf.d/80-galera.cnf', "[mysqld]\nwsrep_cluster_address=gcomm://127.0.0.2\n")
    File.write('/etc/systemd/system/galera-watch.service', "ExecStart=#{watcher} --health-port 9200\n")
    [%w[c1 /srv/share], %w[c2 /srv/share], %w[c1 /srv/other]].each_with_index do |(cluster, path), id|
      identity = JSON.generate(id: "#{id}a", cluster: cluster)
      repository(cluster: cluster, repository: path).write('repository.json', identity)
    end
  end

  context 'with this release' do
    before { system(arming('this release'), exception: true) }

    it 'starts if a member of its cluster finds no promotion, wherever that has mounted the repository' do
      FileUtils.ln_sf('/srv/share', '/srv/mount')
      expect(with_neighbour(repository: '/srv/mount') { boot }).to eq(:starts)
    end

    { 'another cluster' => { cluster: 'c2' }, 'its title in another repository' => { repository: '/srv/other' } }
      .each do |what, changes|
      it "waits after a promotion, although a member of #{what} finds none" do
        promote
        expect(with_neighbour(**changes) { boot }).to eq(:waits)
      end
    end
  end

  [releases.keys, releases.keys.reverse].each do |own, other|
    it "with #{own}, waits for the repository beside a member of another cluster with #{other}" do
      system(arming(own), exception: true)
      expect([with_neighbour(other, cluster: 'c2') { boot(own) }, start(own)]).to eq(%i[waits starts])
      promote
      expect(start(own)).to eq(:refuses)
    end
  end
end
