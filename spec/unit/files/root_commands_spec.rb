# frozen_string_literal: true

require 'open3'
require 'tmpdir'
require_relative '../../support/privileges'
require_relative '../../support/unit_programs'

# systemd gives these commands the HOME of mysql. The fake programs record where they would look for .my.cnf.
RSpec.describe "the commands that MariaDB's unit runs as root", skip: Privileges.lack(:root) do
  let(:folder) { Dir.mktmpdir }

  before do
    reader = "echo $HOME >> #{folder}/homes; echo --datadir=#{folder}/data"
    { my_print_defaults: reader, mariadbd: reader, mariadb: 'cat' }
      .each { |name, text| File.write("#{folder}/#{name}", "#!/bin/sh\n#{text}\n", perm: 0o755) }
  end

  after { FileUtils.remove_entry(folder) }

  [%W[end-locks #{Process.pid}], *%w[stopped fit record-version].map { |verb| ['galera-unit', verb] }]
    .each do |name, *rest|
    it "#{name} #{rest.grep(/[a-z]/).join} reads no option file in the home of mysql" do
      environment = { 'PATH' => "#{folder}:#{ENV.fetch('PATH')}", 'HOME' => '/var/lib/mysql',
                      'GALERA_STATE_DIR' => folder, 'GALERA_RUN_DIR' => folder,
                      'GALERA_MARIADBD' => "#{folder}/mariadbd" }
      Open3.capture2e(environment, UnitPrograms.path(name), *rest)
      expect(File.readlines("#{folder}/homes", chomp: true)).not_to include('/var/lib/mysql')
    end
  end
end
