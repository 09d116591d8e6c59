# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/system_tables'
require 'tmpdir'
require_relative '../../../../support/system_table_files'

RSpec.describe PuppetX::Galera::SystemTables do
  let(:datadir) { Dir.mktmpdir }
  let(:release) { PuppetX::Galera::Release.new(11, 8) }

  after { FileUtils.remove_entry(datadir) }

  old = 101_119
  new = 110_803
  {
    'data of the old release' => [old, old, { mysql: '10.11.19-MariaDB' }, true],
    'old data that came by rsync' => [old, old, { mariadb: '11.8.9-MariaDB' }, true],
    'old data that came by mariadb-backup' => [old, old, {}, true],
    'an unfinished mariadb-upgrade' => [new, old, { mariadb: '' }, true],
    'a finished mariadb-upgrade' => [new, old, { mariadb: "11.8.3-MariaDB\n" }, false],
    'the same with a leftover of the old release' => [new, old, { mysql: '10.11.19', mariadb: '11.8.3' }, false],
    'upgraded data that came by mariadb-backup' => [new, old, {}, false],
    "Debian's own mariadb-upgrade on data that was never older" => [new, new, { mariadb: '' }, false]
  }.each do |name, (rewritten, kept, infos, needed)|
    it "#{needed ? 'asks' : 'does not ask'} for mariadb-upgrade: #{name}" do
      SystemTableFiles.write(datadir, rewritten: rewritten, kept: kept)
      infos.each { |prefix, text| File.write("#{datadir}/#{prefix}_upgrade_info", text) }
      expect(described_class.new(datadir).need_upgrade?(release)).to be needed
    end
  end

  it 'concludes nothing from missing, empty or foreign files' do
    found = [nil, '', "TYPE=VIEW\n#{"\0" * 64}"].map do |content|
      FileUtils.mkdir_p("#{datadir}/mysql")
      File.write("#{datadir}/mysql/proc.frm", content) if content
      described_class.new(datadir).then { |tables| [tables.need_upgrade?(release), tables.newest_release] }
    end
    expect(found).to all(eq([false, nil]))
  end
end
