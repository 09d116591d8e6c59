# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/benchmarks/recovery_timeline'
require 'rexml/document'

RSpec.describe Lab::RecoveryTimeline do
  def spans(lane)
    lane.spans.map { |span| [span.from, span.to, span.kind] }
  end

  it 'tells from a journal what mariadbd did' do
    journal = <<~TEXT
      102.000000 db1 systemd[1]: Stopped mariadb.service - MariaDB 10.11.19 database server.
      103.500000 db1 systemd[1]: Starting mariadb.service - MariaDB 10.11.19 database server...
      104.000000 db1 mariadbd[7]: 2026-11-23 18:12:18 0 [Note] WSREP: Shifting OPEN -> PRIMARY (TO: 64)
      106.000000 db1 mariadbd[7]: 2026-11-23 18:12:22 2 [Note] WSREP: Synchronized with group, ready for connections
      107.000000 db1 mariadbd[7]: 2026-11-23 18:12:22 2 [Note] WSREP: Server status change synced -> donor
      108.000000 db1 mariadbd[7]: 2026-11-23 18:12:22 2 [Note] WSREP: Synchronized with group, ready for connections
    TEXT
    lane = described_class.database_lane('db1', journal, 100.0)
    expect(spans(lane)).to eq([[0.0, 2.0, 'waiting'], [3.5, 4.0, 'start'], [4.0, 6.0, 'transfer'],
                               [6.0, nil, 'synced']])
  end

  it 'tells of the runs that watchers started, if any' do
    journal = <<~TEXT
      101.000000 db1 systemd[1]: Started galera-agent-run.service - Puppet agent run for the cluster.
      106.000000 db1 puppet-agent[58]: Applied catalog in 2.50 seconds
      107.000000 db1 systemd[1]: galera-agent-run.service: Deactivated successfully.
    TEXT
    expect(spans(described_class.watched_lane('db1', journal, 100.0)))
      .to eq([[1.0, 3.5, 'catalog'], [3.5, 6.0, 'look'], [6.0, 7.0, 'report']])
    expect(spans(described_class.watched_lane('db1', '', 100.0))).to eq([])
  end
end

RSpec.describe Lab::TimelinePicture do
  let(:lane) do
    Lab::Timeline::Lane.new(name: 'db1', spans: [Lab::Timeline::Span.new(from: 0.0, to: 5.0, kind: 'start'),
                                                 Lab::Timeline::Span.new(from: 5.0, kind: 'synced')])
  end
  let(:picture) { REXML::Document.new(described_class.new({ 'by <hand>' => [lane] }, 10.0).svg) }

  def boxes(colour)
    picture.get_elements("//rect[@fill='#{colour}']").map { |box| box.attributes['width'].to_f }
  end

  it 'draws spans as long as they took, those without an end to the end of the axis' do
    (_, started), (_, synced) = %w[start synced].map { |kind| boxes(Lab::Timeline::KINDS[kind].first) }
    expect(started).to eq(synced)
    expect(started).to eq((described_class::WIDTH - described_class::LEFT - described_class::RIGHT) / 2.0)
  end

  it 'explains the kinds that are there, and no others' do
    texts = picture.get_elements('//text').map(&:text)
    expect(texts).to include('Synced', 'by <hand>', '5 s')
    expect(texts).not_to include('bootstraps')
  end
end
