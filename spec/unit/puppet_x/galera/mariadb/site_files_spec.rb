# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/mariadb/site_files'

RSpec.describe PuppetX::Galera::SiteFiles do
  of_site = ['keys.txt', 'tables.enc', 'galera-cert.pem', 'server_audit.log.1', 'slow.log.20260101',
             'audit/today', 'galera-tls/a.key', 'hidden/.key', '.snapshot/hourly/ibdata1', '.zfs/', 'lost+found/',
             'debian-10.11.flag', "two\nlines ü"]
  of_server = %w[ibdata1 ib_logfile0 undo001 aria_log.00000001 aria_log_control bin.000012 bin.000012.idx bin.index
                 master.info relay-log-shop.info mysql_upgrade_info xtrabackup_info donor_galera_info galera-ready
                 gcache.page.000001 shop/db.opt old/t.frm logs/bin.000001 empty/ #rocksdb/CURRENT]

  let(:datadir) { Dir.mktmpdir('with space') }
  let(:staying) { of_site.map { |name| name.split('/').first } }

  before { create(of_site + of_server) }
  after { FileUtils.remove_entry(datadir) }

  def create(names)
    names.map { |name| File.join(datadir, name) }.each do |path|
      FileUtils.mkdir_p(File.dirname("#{path}x"))
      File.write(path, 'x') unless path.end_with?('/')
    end
  end

  it "finds all but the server's data" do
    create(%w[grastate.dat ddl_recovery.log galera-events.log])
    expect(described_class.in(datadir)).to match_array(staying)
  end

  it "agrees with files/find-for-sst, which also keeps what the start needs, and what the site's cpat names" do
    create(%w[grastate.dat galera-events.log named/t.frm .galera-intact-db1/])
    system(File.expand_path('../../../../../files/find-for-sst', __dir__), '-L', datadir,
           *%w[-mindepth 1 -prune -regex .*/named -o -exec rm -rf {} +], exception: true)
    expect(Dir.children(datadir)).to match_array(staying + %w[grastate.dat galera-events.log named])
  end
end
