# frozen_string_literal: true

require 'spec_helper'
require 'json'

RSpec.describe 'galera::rolling_service' do
  let(:title) { 'etcd' }
  let(:params) { { group: 'etcd', health_command: sensitive('check --password s3cret'), health_timeout: '2m' } }

  it 'declares two resources, and sends neither the health command nor a plan about MariaDB' do
    is_expected.to contain_galera_rolling_service('etcd').with(health_timeout: 120)
    process = catalogue.resource('Plan_process', 'Galera::Rolling_service[etcd]')
    expect(process[:parameters].keys).to eq(%w[cluster host service wait])
    expect(process[:bundle]['files'].map { |file| file['path'] }).to all(include('/rolling/'))
    expect(catalogue.resources.map(&:type) - %w[Stage Class])
      .to contain_exactly('Galera::Rolling_service', 'Galera_rolling_service', 'Plan_process')
  end

  it 'declares the commands around the restart' do
    params.merge!(before_restart: 'drain', command_timeout: '2h')
    is_expected.to contain_galera_rolling_commands('etcd').with(before_restart: 'drain', timeout: 7200)
  end

  it 'refuses the five hours that YAML makes of 5:00' do
    params.merge!(YAML.safe_load('health_timeout: 5:00').transform_keys(&:to_sym))
    is_expected.to compile.and_raise_error(/health_timeout must be up to 3600 seconds.*YAML reads 5:00 as hours/)
  end

  it 'refuses a wait in which no answer could come' do
    params[:wait] = 0
    is_expected.to compile.and_raise_error(/wait must be at least 10 seconds/)
  end

  it 'names a duration that it cannot read' do
    params[:wait] = 'soon'
    is_expected.to compile.and_raise_error(/wait must be at most an hour/)
  end
end

RSpec.describe 'galera::rolling_group' do
  let(:title) { 'etcd' }
  let(:params) { { at_once: 2, pause_between: '2m', window: { 'hours' => '01:00-04:00' } } }

  it 'declares its plan with the parameters, and no plan about MariaDB' do
    declared = JSON.parse(catalogue.resource('File', '/etc/plan-orchestrator/clusters.d/etcd.json')[:content])
    expect(declared['parameters'])
      .to eq('at_once' => 2, 'pause_between' => 120, 'window' => { 'hours' => '01:00-04:00' })
    expect(declared['bundle']['files'].map { |file| file['text'] }.join).not_to match(/mariadb|wsrep/i)
  end
end
