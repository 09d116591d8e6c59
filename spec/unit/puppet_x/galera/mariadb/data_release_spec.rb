# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/data_release'
require 'tmpdir'

RSpec.describe PuppetX::Galera::DataRelease do
  around do |example|
    Dir.mktmpdir do |directory|
      @datadir = directory
      example.run
    end
  end

  # As the real programs write it: the first file up to MariaDB 10.11, the second from 11 on.
  def data_of(release, file = 'mysql_upgrade_info')
    File.write(File.join(@datadir, file), release)
  end

  def installed(release)
    result = PuppetX::Galera::Command::Result.new(status: 0, err: '', timed_out: false, out: <<~TEXT)
      /usr/sbin/mariadbd  Ver #{release} for debian-linux-gnu on x86_64 (Debian 12)
    TEXT
    allow(PuppetX::Galera::Command).to receive(:run).with(anything, '--no-defaults', '--version').and_return(result)
  end

  it 'warns of data that a newer release has had, and says what to do' do
    data_of('10.11.19-MariaDB')
    data_of('11.8.9-MariaDB', 'mariadb_upgrade_info')
    installed('10.11.19-MariaDB-0+deb12u1')
    expect(described_class.warning(@datadir))
      .to eq("#{@datadir} was last used by MariaDB 11.8, but 10.11 is installed, and MariaDB does not support " \
             "downgrades: install 11.8 again, or move #{@datadir} away and create an empty one " \
             "('mariadb-install-db --user=mysql') to get the data from members with 10.11")
  end

  it 'has nothing to say of an upgrade, of another patch level, and where nothing is known' do
    installed('11.8.2-MariaDB')
    none = described_class.warning(@datadir)
    said = ["10.11.19-MariaDB\n", '11.8.9-MariaDB', 'odd'].map do |release|
      data_of(release)
      described_class.warning(@datadir)
    end
    data_of('13.0.1-MariaDB')
    installed('')
    expect([none, *said, described_class.warning(@datadir)]).to all(be_nil)
  end

  it 'advises an upgrade when Galera finds none of the donors' do
    said = '[ERROR] WSREP: State transfer request failed unrecoverably: Requested donor is not available. Most likely'
    expect(described_class.advice(said)).to match(/upgrade MariaDB on this member/)
  end

  # In the words of log0recv.cc.
  it 'tells the way out where mariadbd cannot read the redo log of another release' do
    expect(described_class.advice('[ERROR] InnoDB: Unsupported redo log format. The redo log was created with ' \
                                  'MariaDB 10.11.19.')).to match(/upgrade MariaDB on this member/)
    expect(described_class.advice('[ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created ' \
                                  'with MariaDB 10.6.18. You must start up and shut down MariaDB 10.7 or earlier.'))
      .to match(/move this data directory away/)
    expect(described_class.advice('[ERROR] Aborting')).to be_nil
  end

  # A member with MariaDB 10.11 that got all data from one with 10.5.
  it 'does not ask for what has just failed: a transfer of all data from such a release' do
    said = ['[ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB 10.5.23.',
            '[ERROR] WSREP: Application state transfer failed. This is unrecoverable condition'].join("\n")
    expect(described_class.advice(said)).to match(/install the donor's release here, .* then upgrade it/)
  end
end
