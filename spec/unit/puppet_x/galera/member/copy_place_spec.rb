# frozen_string_literal: true

require 'spec_helper'
require 'open3'
require_relative '../../../../support/privileges'

# Without these capabilities, the kernel refuses root what an NFS server with root_squash refuses.
RSpec.describe 'a kept copy where root has no privileges', skip: Privileges.lack(:root) do
  let(:directory) { File.realpath(Dir.mktmpdir) }
  let(:share) { "#{directory}/share" }

  before do
    FileUtils.mkdir_p(["#{directory}/data/shop", share])
    File.write("#{directory}/data/shop/orders.ibd", 'rows')
    FileUtils.chown_R('nobody', nil, "#{directory}/data")
    File.write("#{directory}/data/debian.flag", '')
    File.write("#{directory}/data/private", '', perm: 0o600)
    File.chmod(0o755, directory)
  end

  after { FileUtils.remove_entry(directory) }

  def on_share(owner, mode, call)
    FileUtils.chown(owner, nil, share)
    File.chmod(mode, share)
    Open3.capture2e('setpriv', '--bounding-set=-chown,-dac_override,-dac_read_search,-fowner', '--inh-caps=-all',
                    RbConfig.ruby, "-I#{MODULE_ROOT}/lib", '-', stdin_data: <<~RUBY).first
                      require 'puppet'
                      require 'puppet_x/galera/member/kept_copies'
                      include PuppetX::Galera
                      Puppet::Util::Log.newdestination(:console)
                      copies = KeptCopies.new(Datadir.new('#{directory}/data'), directory: '#{share}')
                      copies.#{call}
                      puts copies.paths
                    RUBY
  end

  { "the server's account" => ['nobody', 0o755], 'everybody' => ['daemon', 0o1777] }.each do |who, rights|
    it "is made in a folder for #{who}" do
      output = on_share(*rights, 'make')
      expect(output).to match(/lacks .*private.*\n#{share}.data.diverged-\w+Z\n\z/)
      expect(Dir.glob('**/*', base: output.lines.last.chomp)).to match_array(%w[debian.flag shop shop/orders.ibd])
    end
  end

  { 'made' => ['daemon', 0o755], 'listed' => ['nobody', 0o700] }.each do |step, rights|
    it "is refused in advance if it could not be #{step}" do
      expect(on_share(*rights, 'check(clean: false)')).to match(/give it to nobody with mode 0755.*NotKept/)
    end
  end
end
