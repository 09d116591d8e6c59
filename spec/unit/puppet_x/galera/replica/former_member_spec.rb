# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/replica/former_member'

RSpec.describe PuppetX::Galera::Replica::FormerMember do
  it "finds the member's option files by their name on this system, and none of the site's" do
    Dir.mktmpdir do |folder|
      files = FileUtils.touch(%w[zz-galera zz-galera-sst zz-galera-site].map { |name| "#{folder}/#{name}.cnf" })
      config = PuppetX::Galera::Backup::Config.new('replica' => { 'option_directory' => folder,
                                                                  'member_file' => files[0] })
      found = described_class.new(PuppetX::Galera::Replica::Host.new(config)).send(:settings)
      expect(files & found).to eq(files.take(2))
    end
  end
end
