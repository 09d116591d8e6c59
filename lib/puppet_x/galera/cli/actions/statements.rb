# frozen_string_literal: true

require_relative '../member_commands'

Puppet::Face.define(:galera, '0.1.0') do
  action(:statements, supports_noop: true, run_on: 'a member or a replica, as root') do
    summary 'List archived statements, each with the options that stop a restore before it, or skip it.'
    arguments '[<name>]'
    description <<-TEXT
      Give the title of a galera::backup if there are several. It lists DDL, such as DROP, TRUNCATE
      and ALTER, and with --transactions also which tables each transaction has changed. It shows no rows: a statement
      is cut off at its first value. The last half minute may not be archived yet.

      Exit codes: 0 on success, 1 if the repository cannot be read.
    TEXT
    examples <<-TEXT
      $ puppet galera statements --match drop

      $ puppet galera statements --around '2027-01-31 18:00' --transactions --match 'delete shop.orders'
    TEXT
    returns "A hash: 'notes', and 'statements', with 'time', 'stop_before', 'skip', 'seqno', 'schema', 'statement'."

    option '--around TIME' do
      summary "Only those near this time. Without a zone it is this host's local time. Default: the newest ones."
    end
    option '--within TIME' do
      summary 'How near, such as 90s or 2h. Default: 5m.'
    end
    option '--match TEXT' do
      summary 'Only those that contain this text, in any case.'
    end
    option '--transactions' do
      summary 'Also list transactions. This downloads the logs.'
    end
    option '--limit COUNT' do
      summary 'How many to show at most. Default: 50.'
    end
    shared_options :title, :from

    when_invoked do |*arguments|
      *names, options = arguments
      PuppetX::Galera::Backup::MemberCommands.new(*names, *options[:title], options).statements
    end

    when_rendering(:console) { |result| PuppetX::Galera::Backup::Logs::Statements.text(result) }
  end
end
