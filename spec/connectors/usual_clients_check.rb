# frozen_string_literal: true

# Run by tools/test-connectors: this Debian's clients connect to the MariaDB 10.11 in /opt/other, without and with the
# module's self-signed certificate.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'open3'
require 'puppet'
require 'puppet_x/galera/member/self_signed_certificate'

RSpec.describe "the usual clients of #{File.read('/etc/os-release')[/PRETTY_NAME="(.*)"/, 1]}" do
  # Not loopback, where MariaDB's clients verify nothing. The network is that of tools/with-mariadb.
  host = '192.0.2.1'
  query = "SELECT CONCAT('tls=', VARIABLE_VALUE != '') FROM information_schema.SESSION_STATUS " \
          "WHERE VARIABLE_NAME = 'SSL_CIPHER'"
  php = [Dir['/usr/bin/php[0-9]*'].first, '-n', *%w[mysqlnd mysqli pdo pdo_mysql].map { |one| "-dextension=#{one}" }]
  python = lambda do |name, more|
    ['python3', '-c', "import #{name}; c = #{name}.connect(host='#{host}', user='app', password='pw'#{more}).cursor()
c.execute(\"#{query}\"); print(c.fetchone()[0])"]
  end
  java = <<~JAVA
    class Client {
      public static void main(String[] arguments) throws Exception {
        var rows = java.sql.DriverManager.getConnection(arguments[0], "app", "pw").createStatement().executeQuery(arguments[1]);
        rows.next();
        System.out.println(rows.getString(1));
      }
    }
  JAVA
  mariadb = ->(more) { ['mariadb', *more, "-h#{host}", '-uapp', '-ppw', '-BNe', query] }

  # The command for these further settings, and the settings that ask for TLS without a CA
  clients = {
    'mariadb' => [mariadb, %w[--ssl --skip-ssl-verify-server-cert]],
    'mysqli' => [lambda { |more|
      [*php, '-r', "$c = mysqli_init(); $c->real_connect('#{host}', 'app', 'pw'#{more});
                    echo $c->query(\"#{query}\")->fetch_row()[0];"]
    }, ', null, null, null, MYSQLI_CLIENT_SSL | MYSQLI_CLIENT_SSL_DONT_VERIFY_SERVER_CERT'],
    'PDO' => [lambda { |more|
      [*php, '-r', "echo (new PDO('mysql:host=#{host}', 'app', 'pw'#{more}))->query(\"#{query}\")->fetchColumn();"]
    }, ", [PDO::MYSQL_ATTR_SSL_CIPHER => 'DEFAULT', PDO::MYSQL_ATTR_SSL_VERIFY_SERVER_CERT => false]"],
    'mysqlclient' => [python.curry['MySQLdb'], ", ssl={'cipher': 'HIGH'}"],
    'PyMySQL' => [python.curry['pymysql'], ", ssl={'check_hostname': False}"],
    'mysql2' => [lambda { |more|
      ['ruby', '-rmysql2', '-e', "puts Mysql2::Client.new(host: '#{host}', username: 'app', password: 'pw'#{more})
                                  .query(\"#{query}\").first.values"]
    }, ", sslcipher: 'HIGH'"],
    'Connector/J' => [lambda { |more|
      ['/usr/lib/jvm/default-java/bin/java', '-cp', '/usr/share/java/mariadb-java-client.jar', '/tmp/Client.java',
       "jdbc:mariadb://#{host}/#{more}", query]
    }, '?useSsl=true&trustServerCertificate=true']
  }
  verifies = !Open3.capture2('mariadb', '--version').first.include?(' 10.')

  def answer(command)
    Open3.capture2e(*command).first.strip
  end

  def start_server(*arguments)
    @server = Process.detach(spawn('chroot', '/opt/other', 'mariadbd', '--user=mysql', '--bind-address=0.0.0.0',
                                   '--skip-name-resolve', *arguments, %i[out err] => '/tmp/server.log'))
    account = ['chroot', '/opt/other', 'mariadb', '-e', "CREATE OR REPLACE USER app IDENTIFIED BY 'pw'"]
    (@server.join(0.1) && raise(File.read('/tmp/server.log'))) until system(*account, err: File::NULL)
  end

  def stop_server
    Process.kill('TERM', @server.pid)
    @server.join
  end

  before(:context) do
    raise 'run this through tools/test-connectors' unless File.directory?('/opt/other')

    system('ip', 'address', 'add', "#{host}/32", 'dev', 'lo', exception: true)
    File.write('/tmp/Client.java', java)
    FileUtils.mkdir_p('/run/mysqld', mode: 0o777)
  end

  context 'without a certificate' do
    before(:context) { start_server }
    after(:context) { stop_server }

    clients.each do |name, (command, _)|
      refused = name == 'mariadb' && verifies
      it "#{name} #{refused ? 'refuses the server' : 'connects in clear text'}" do
        expect(answer(command[nil])).to match(refused ? /SSL is required/ : /\Atls=0\z/)
      end
    end
  end

  context 'with the self-signed certificate' do
    before(:context) do
      PuppetX::Galera::SelfSignedCertificate.new('/run/state', nil).create
      pem = '/run/state/tls/self-signed.pem'
      File.chown(File.stat('/opt/other/var/lib/mysql').uid, nil, pem)
      start_server("--ssl-cert=#{pem}", "--ssl-key=#{pem}")
    end

    after(:context) { stop_server }

    clients.each do |name, (command, asking)|
      refused = name == 'mariadb' && verifies
      usual = name == 'mariadb' ? 'tls=1' : 'tls=0'
      it "#{name} #{refused ? 'still refuses the server' : 'connects'} with its default settings" do
        expect(answer(command[nil])).to match(refused ? /NOT trusted/ : /\A#{usual}\z/)
      end

      it("#{name} gets TLS if it asks") { expect(answer(command[asking])).to eq('tls=1') }
    end

    it('mariadb --skip-ssl connects') { expect(answer(mariadb['--skip-ssl'])).to eq('tls=0') }
  end
end
