# frozen_string_literal: true

require 'open3'
require 'spec_helper'
require_relative '../../../../support/privileges'

RSpec.describe 'the archiver of a log on overlayfs', skip: Privileges.lack(:mounts) do
  mount = <<~SHELL
    mount -t tmpfs tmpfs "$0"; trap 'cd /; umount --recursive "$0"' EXIT
    cd "$0"; mkdir lower upper work merged
    mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work overlay merged
    "$@"
  SHELL
  # Overlayfs learns a file's size only at the end of a write. A write below it holds that moment.
  archive = <<~RUBY
    require '#{MODULE_ROOT}/spec/support/fake_logging_cluster'
    cluster = FakeLoggingCluster.new(File.expand_path('merged'))
    member = cluster.members.first
    def member.append(bytes)
      File.binwrite(@files.last.sub('/merged/', '/upper/'), bytes, mode: 'ab')
    end
    cluster.write
    member.collect
    print File.binread(cluster.data(cluster.segments.last)).end_with?(File.binread('upper/db1/bin.000001')[-100..])
  RUBY

  it 'copies a transaction whose write has not returned yet' do
    Dir.mktmpdir do |directory|
      output, = Open3.capture2e(*%w[unshare --mount --propagation unchanged sh -ec], mount, directory, RbConfig.ruby,
                                "-I#{MODULE_ROOT}/lib", '-rpuppet', '-e', archive)
      expect(output).to eq 'true'
    end
  end
end
