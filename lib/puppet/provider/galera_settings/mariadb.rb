# frozen_string_literal: true

Puppet::Type.type(:galera_settings).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/mariadb/duties'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/member/places'
require_relative '../../../puppet_x/galera/tuning/change'
require_relative '../../../puppet_x/galera/tuning/complaints'
require_relative '../../../puppet_x/galera/tuning/connection'
require_relative '../../../puppet_x/galera/tuning/draft'
require_relative '../../../puppet_x/galera/tuning/relocation'
require_relative '../../../puppet_x/galera/tuning/variables'

Puppet::Type.type(:galera_settings).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def accepted
    variables = PuppetX::Galera::Tuning::Variables.new(connection) if server.status.synced?
    help = draft.help(plugins: variables ? variables.plugin_libraries : [])
    @refusal = review(help, plugins_in: (server.datadir unless variables))
    @refusal ||= review_places(help, variables) if variables
    return :false if @refusal

    @change = change(help, variables) if variables && resource.apply?
    needs_work? ? :false : :true
  ensure
    connection.close
  end

  def accepted=(_value)
    refuse(@refusal) if @refusal
    apply_change
    revert if locks_clients_out?
  rescue PuppetX::Galera::Tuning::Change::Refused => e
    refuse(e.message)
  ensure
    connection.close
  end

  def summary
    @change.done.empty? ? 'the running server keeps its values' : "set #{@change.done.join(', ')} without a restart"
  end

  def plan_data
    applied = !@change.nil? && !@change.due?
    { 'applied' => applied, 'pending' => applied ? @change.pending : [], 'has_file' => File.file?(file),
      'postponed' => resource.apply? && @change.nil? }.merge(@reverted || {})
  end

  private

  # A value may also end the server, which then starts with its old file.
  def apply_change
    @change.apply
  rescue Puppet::Error
    ended = server.status.sql == 'none'
    @reverted = { 'applied' => false, 'lockout' => ('the server has ended' if ended),
                  'restored' => ended || @change.revert }
    raise
  end

  # A killed run may have set the values, and not probed.
  def needs_work?
    @change && (@change.due? || locks_clients_out?)
  end

  # Root's login answers sooner than the probe, and needs no watcher.
  def locks_clients_out?
    @lockout = server.status.reason || failed_probe&.reason if resource.probe? && @change.in_effect?
    !@lockout.nil?
  end

  def failed_probe
    PuppetX::Galera::Duties.new(unit: unit, server: server).failed_probe
  end

  def revert
    undone = @change.revert
    connection.close
    @reverted = { 'applied' => false, 'lockout' => @lockout, 'restored' => undone && !failed_probe&.refused? }
    raise Puppet::Error, 'the server refused clients with the changed settings, ' \
                         "#{@reverted['restored'] ? 'and has its old values again' : 'and needs a restart'}"
  end

  # Returns why the server refuses the settings, or nil.
  def review(help, plugins_in:)
    complaints = PuppetX::Galera::Tuning::Complaints.new(help, changed: resource[:changed], secret: resource[:secret])
    refusal = complaints.refusal(datadir: plugins_in)
    (complaints.warnings + overridden(help)).each { |text| resource.warning(text) } if resource.warn? && !refusal
    refusal
  end

  # A stopped server is not asked, so an operator can move its files.
  def review_places(help, variables)
    relocation = PuppetX::Galera::Tuning::Relocation.new(help, variables, changed_options(help))
    relocation.warnings.each { |text| resource.warning(text) } if resource.warn?
    lockout = relocation.refusal_without_password { draft.options }
    relocation.refusal || (lockout if lockout && !server.client.admitted.password)
  end

  def changed_options(help)
    resource[:changed].select { |key| help.reads?(key) }.filter_map { |key| help.option(key) }.uniq
  end

  def refuse(reason)
    raise Puppet::Error, "#{reason}. No change of #{resource[:name]} is written or applied until that is corrected"
  end

  def connection
    @connection ||= PuppetX::Galera::Tuning::Connection.new(server)
  end

  def file
    @file ||= PuppetX::Galera::Places.new(server.command).settings(resource[:config_file])
  end

  def draft
    @draft ||= PuppetX::Galera::Tuning::Draft.new(file, resource[:content], command: server.command,
                                                                            defaults: resource[:defaults])
  end

  def change(help, variables)
    PuppetX::Galera::Tuning::Change.new(help, variables, **resource.to_hash.slice(*%i[changed secret needs_start]),
                                        provider_options: resource[:provider_options])
  end

  def overridden(help)
    changed_options(help).filter_map do |name|
      later = draft.later_files(name, help)
      "#{name} has no effect, because #{later.join(' and ')} sets it later: remove it there" unless later.empty?
    end
  end
end
