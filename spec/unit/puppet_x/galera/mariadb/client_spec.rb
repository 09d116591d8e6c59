# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/client'

# Programs of the same names stand for MariaDB's: one says what option files say, the other shows how it was called.
RSpec.describe PuppetX::Galera::Client do
  subject(:client) { described_class.new('/run/x') }

  let(:directory) { Dir.mktmpdir }
  let(:calls) { File.join(directory, 'calls') }

  around do |example|
    path = ENV.fetch('PATH')
    ENV['PATH'] = "#{directory}:#{path}"
    program('mariadb', <<~SH)
      echo "$* / $MYSQL_PWD" | tee -a #{calls}
      [ ! -e #{directory}/denies ] && exit
      grep -q -e "$(echo "$*" | grep -o -e '--user=[a-z]*')" #{directory}/denies && echo "$(cat #{directory}/error)" >&2 && exit 1
      true
    SH
    option_files('')
    example.run
    ENV['PATH'] = path
    FileUtils.remove_entry(directory)
  end

  def program(name, text)
    File.write(File.join(directory, name), "#!/bin/sh\n#{text}", perm: 0o755)
  end

  def option_files(text, complaint: nil)
    File.write(File.join(directory, 'options'), text)
    program('my_print_defaults', "cat #{directory}/options\n#{"echo '#{complaint}' >&2; exit 2" if complaint}\n")
  end

  def deny(*users, error: "ERROR 1045 (28000): Access denied for user 'x'@'localhost'")
    File.write(File.join(directory, 'denies'), users.map { |user| "--user=#{user}\n" }.join)
    File.write(File.join(directory, 'error'), error)
  end

  it 'is called the same way whatever users set for their own sessions, and takes over what a login needs' do
    plain = client.run('--execute', 'DO 0').out
    option_files(<<~TEXT)
      --table
      --tee=/root/x.log
      --init-command=nonsense
      --an-option-of-another-release
      --host=proxy.example.com
      --port=3307
      --ssl_ca=/ca.pem
      --password=old
      --loose-pass=a b#c'
    TEXT
    called = described_class.new('/run/x').run('--execute', 'DO 0').out
    expect(called).to eq(plain.sub(' --init-command', ' --ssl_ca=/ca.pem --init-command').sub(/ \n\z/, " a b#c'\n"))
    expect(plain).to start_with('--no-defaults --protocol=socket --host=localhost --socket=/run/x --user=root ')
  end

  it "demands a certificate of the server only where root's option files do" do
    option_files("--ssl-verify-server-cert\n")
    expect(client.run.out.scan(/\S*ssl\S*/)).to eq(%w[--skip-ssl-verify-server-cert --ssl-verify-server-cert])
  end

  it 'reads a value that goes on in the next line as one' do
    option_files("--password=a\nb\n--user=root\n")
    expect(client.run.out).to end_with("/ a\nb\n")
  end

  it 'asks as root, or as the account that the files name where root is not let in, and stays with that' do
    option_files("--user=boss\n--password=x\n")
    deny('root')
    expect(Array.new(2) { client.run.ok? }).to eq([true, true])
    expect(File.read(calls).scan(/--user=(\w+)/).flatten).to eq(%w[root boss boss])
  end

  it 'tells what to do where nobody is let in' do
    deny('root')
    advice = lambda do |*files, **rest|
      option_files(*files, **rest)
      one = described_class.new('/run/x')
      one.advice(one.run)
    end
    expect(advice['']).to eq("add 'password=…' under [client] in /root/.my.cnf")
    expect(advice["--password=x\n"]).to eq('correct the user and password under [client] in /root/.my.cnf')
    expect(advice['', complaint: 'error: Wrong group definition in config file: /root/.my.cnf at line 1'])
      .to match(/cannot read root's option files: error: Wrong group .* line 1/)
    deny('root', error: 'ERROR 4151 (HY000): Access denied, this account is locked')
    expect(advice['']).to be_nil
  end

  it 'takes only an answer about the account for a refusal of it' do
    busy = ['ERROR 1040 (08004): Too many connections', 'ERROR 1047 (08S01): WSREP has not yet prepared node',
            "ERROR 2002 (HY000): Can't connect to local server through socket '/run/x' (11)"]
    busy.each do |error|
      deny('root', error: error)
      expect(described_class.denied?(client.run)).to be(false), error
    end
  end
end
