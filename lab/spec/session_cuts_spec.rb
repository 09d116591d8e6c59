# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/clients/session_cuts'

RSpec.describe Lab::SessionCuts do
  # One letter a second for the direct client: the number of its view, an error, or silence. The cut is at second 3.
  def complaints(letters)
    direct = letters.chars.each_with_index.reject { |letter, _| letter == '.' }.map do |letter, at|
      { 'session' => 'direct', 'member' => 'db1', 'at' => at, 'view' => letter, 'fit' => letter != 'e' }
    end
    proxied = [{ 'at' => 2, 'fit' => true }, { 'at' => 3, 'error' => 'x' }]
    described_class.new(direct + proxied.map { |one| one.merge('session' => 'proxy1', 'member' => 'db1') }).complaints
  end

  it 'fails if its clients never connect' do
    refused = %w[direct proxy1].map { |name| { 'session' => name, 'at' => 0, 'error' => 'x' } }
    expect(described_class.new(refused).complaints).to match([/no direct client/, /no proxied client/])
  end

  it 'reports a cut while the member answers, answers late, or loses another member' do
    expect(%w[111111 11........11 111222].map { |one| complaints(one) }).to all(match([/proxy1 lost its session/]))
  end

  it 'accepts one if the member has failed, was out of the cluster, or never answers again' do
    expect(%w[111.e 11........33 11....].map { |one| complaints(one) }).to all(be_empty)
  end
end
