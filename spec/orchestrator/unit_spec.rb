# frozen_string_literal: true

require 'open3'
require_relative '../spec_helper'

# What systemd itself says of the units that the class writes.
RSpec.describe 'galera::orchestrator', type: :class do
  let(:node) { 'puppet.example.com' }

  around do |example|
    Dir.mktmpdir('units') do |directory|
      @directory = directory
      example.run
    end
  end

  def unit(name)
    content = catalogue.resource('file', "/etc/systemd/system/#{name}")[:content]
    File.join(@directory, name).tap { |file| File.write(file, content) }
  end

  def units
    catalogue.resources.filter_map { |one| one.title[%r{\A/etc/systemd/system/(.+)}, 1] }.map { |name| unit(name) }
  end

  it 'is exposed by at most 1.5' do
    said, status = Open3.capture2e('systemd-analyze', 'security', '--offline=true', '--threshold=15',
                                   unit('plan-orchestrator.service'))
    expect(status).to be_success, said
    expect(said[/Overall exposure level .*: ([\d.]+)/, 1].to_f).to be <= 1.5
  end

  # systemd ignores a setting that it does not know. That is harmless only for those that restrict the daemon.
  it 'needs nothing that systemd 239 lacks' do
    known = %w[
      After Also Backlog CapabilityBoundingSet Description ExecReload ExecStart ExecStartPre Group LimitNOFILE
      ListenStream LockPersonality MemoryDenyWriteExecute NoDelay NoNewPrivileges PrivateDevices PrivateMounts
      PrivateTmp PrivateUsers ProtectControlGroups ProtectHome ProtectKernelModules ProtectKernelTunables ProtectSystem
      RemoveIPC Requires RequiresMountsFor Restart RestartSec RestrictAddressFamilies RestrictNamespaces
      RestrictRealtime RuntimeDirectory RuntimeDirectoryMode RuntimeDirectoryPreserve SocketGroup SocketMode SocketUser
      StateDirectory StateDirectoryMode SystemCallArchitectures SystemCallErrorNumber SystemCallFilter TasksMax Type
      UMask User WantedBy Wants WatchdogSec
    ]
    newer_restrictions = %w[ProcSubset ProtectClock ProtectHostname ProtectKernelLogs ProtectProc RestrictSUIDSGID]
    expect(units.flat_map { |file| File.read(file).scan(/^\w+(?==)/) } - known - newer_restrictions).to be_empty
  end

  it 'has units without a mistake' do
    path = { 'SYSTEMD_UNIT_PATH' => "#{@directory}:" }
    said, = Open3.capture2e(path, 'systemd-analyze', 'verify', '--man=no', *units)
    expect(said.lines.grep(/plan-orchestrator[\w-]*\.(service|socket)/).grep_v(/is not executable/)).to be_empty, said
  end
end
