# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

RSpec.describe 'galera-unit explain' do
  let(:folder) { Dir.mktmpdir }

  after { FileUtils.remove_entry(folder) }

  def files
    Dir.glob("#{folder}/**/*", File::FNM_DOTMATCH).to_h { |path| [path, File.file?(path) && File.read(path)] }
  end

  view = "view_id: 3 a 5\nbootstrap: 0\nmember: a 0\n#vwend\n"
  crashed = { 'data/grastate.dat' => "uuid: e3c2ec68-e68e-11f1-bda3-a7f5841afcbc\nseqno: -1\n",
              'data/gvwstate.dat' => view, 'data/galera-ready' => '', 'data/tc.log' => '' }
  zero = crashed.merge('data/grastate.dat' => "uuid: 00000000-0000-0000-0000-000000000000\n")
  {
    'a crash' => [crashed, 0, /would join the cluster with its own data.*remove tc.log.*recover the position/m],
    'a crash during DDL' => [zero, 0, /by a full state transfer, because its data is marked 'ddl'.*galera.cache/m],
    'a grant' => [crashed.merge('token/bootstrap' => "b\ng1\n", 'run/boot_id' => "b\n"), 0,
                  /would bootstrap the cluster, because it has the token of grant g1.*--wsrep-new-cluster/m],
    'a rejection' => [zero.reject { |name, _| name.include?('gvwstate') }.merge('data/galera-last-view' => view),
                      1, /would be refused: this member left its cluster with an error/]
  }.each do |situation, (given, code, text)|
    it "says what a start would do after #{situation}, and changes nothing" do
      environment = FakeMariadbd.install(folder, "--datadir=#{folder}/data")
      FileUtils.mkdir_p(%w[data token run].map { |name| "#{folder}/#{name}" })
      given.each { |name, content| File.write("#{folder}/#{name}", content) }
      before = files
      output, status = Open3.capture2e(environment, UnitPrograms.path, 'explain')
      expect([status.exitstatus, output, files]).to match([code, text, before])
    end
  end
end
