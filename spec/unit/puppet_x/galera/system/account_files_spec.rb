# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/system/account_files'
require_relative '../../../../support/privileges'

RSpec.describe PuppetX::Galera::AccountFiles do
  subject(:files) { described_class.new(user) }

  let(:top) { Dir.mktmpdir.tap { |path| File.chmod(0o755, path) } }
  let(:own) { "#{top}/own".tap { |path| FileUtils.chown(user, nil, FileUtils.mkdir(path, mode: 0o700)) } }

  after { FileUtils.rm_r(top) }

  shared_examples 'file operations' do
    it 'opens binary files of the account' do
      file = files.open("#{own}/a", File::RDWR | File::CREAT)
      expect(file).to be_a(File).and have_attributes(path: "#{own}/a", binmode?: true, close_on_exec?: true)
      expect(file.stat).to have_attributes(uid: Etc.getpwnam(user).uid, mode: 0o100600)
      file.close
      expect(files.open("#{own}/a", File::WRONLY) { |one| one << "\xff" }).to be_closed
      expect(files.read("#{own}/a")).to eq("\xff".b)
    end

    it 'raises the usual errors, and does not wait for a FIFO' do
      File.mkfifo("#{own}/fifo")
      expect { files.read("#{own}/fifo") }.to raise_error(Errno::EINVAL, /not a regular file/)
      expect { files.read("#{own}/ä") }.to raise_error(Errno::ENOENT, %r{#{own}/ä})
    end

    it 'removes trees, links and the directory itself' do
      directory = own
      files.perform { FileUtils.mkdir_p(%W[#{directory}/a/b #{directory}/.c/d]) }
      File.symlink('missing', "#{own}/link")
      files.remove("#{own}/a", "#{own}/link", "#{own}/missing")
      expect(Dir.children(own)).to eq(['.c'])
      2.times { files.remove_directory(own) }
      expect(Dir.children(top)).to be_empty
    end

    it 'serves several threads, which keep their user' do
      8.times { |number| File.write("#{own}/#{number}", number) }
      threads = Array.new(8) { |number| Thread.new { [files.read("#{own}/#{number}").to_i, Process.euid] } }
      expect(threads.map(&:value)).to eq(Array.new(8) { |number| [number, Process.uid] })
    end
  end

  context 'with the current user' do
    let(:user) { Etc.getpwuid.name }

    include_examples 'file operations'
  end

  context 'with another user', skip: Privileges.lack(:root) do
    let(:user) { 'nobody' }

    include_examples 'file operations'

    it "does not reach root's files through a link" do
      File.write("#{top}/dummy", 'of root')
      File.chmod(0o660, "#{top}/dummy")
      File.symlink(top, "#{own}/link")
      expect { files.read("#{own}/link/dummy") }.to raise_error(Errno::EACCES)
      expect { files.open("#{own}/link/dummy", File::WRONLY | File::TRUNC) }.to raise_error(Errno::EACCES)
      expect { files.remove("#{own}/link/dummy") }.to raise_error(Errno::EACCES)
      files.empty(own)
      expect(File.read("#{top}/dummy")).to eq('of root')
    end
  end
end
