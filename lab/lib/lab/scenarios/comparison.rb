# frozen_string_literal: true

require 'time'

# What operators are shown about their data: the comparison of members, and the status of backups.

module Lab
  # What these have in common.
  class Scenario
    private

    def backup_metrics
      text = server.machine.run('curl', '-fsS', "#{ToldStatus::LOOPBACK}/metrics")
      text.scan(/^plan_orchestrator_backup_(\w+)\{[^}]*backup="#{BACKUP}"\} (\d+)$/).to_h.transform_values(&:to_i)
    end

    def await_backup_metrics(wanted)
      last = nil
      Shell.wait_until("the backup's metrics to be #{wanted}", seconds: ToldStatus::MACHINE_SECONDS, every: 0.5) do
        (last = backup_metrics) >= wanted
      end
      last
    ensure
      note "metrics: #{last}"
    end
  end
end

Lab::Scenario.define 'compare', 'under the workload no difference, then a row that one member has changed' do
  with_workload do |workload|
    workload.wait_for_rows(Lab::Scenario::ROWS)
    member(1).run('mariadb', '-e', 'CREATE TABLE app.prices (id INT PRIMARY KEY, price FLOAT); ' \
                                   'INSERT INTO app.prices VALUES (1, 1.0000001), (2, NULL)')
    said = planned('compare')
    note said
    expect said.match?(/all members have the same rows in \d+ tables/), said

    as_root(member(2), "#{Lab::Sql::LOCAL}; UPDATE app.prices SET price = 1.0000002 WHERE id = 1")
    workload.wait_for_rows(Lab::Scenario::ROWS)
    found = planned('compare', exit_code: 2).lines.grep(/has other|missing|kept changing/)
    note found.join
    wanted = "`app`.`prices` has other rows on #{member(2).certname} ("
    expect found.size == 1 && found[0].start_with?(wanted), "it does not say only: #{wanted}"
    await_status(/\A\S+ degraded/, /galera rebuild \S+ #{member(2).certname}/)
    member(1).run('mariadb', '-e', 'DROP TABLE app.prices')
    planned('compare')
    await_status(/\A\S+ healthy/)
  end
end

Lab::Scenario.define 'backup-status', 'status and metrics before and after a backup, a failure, and archiving' do
  cluster_with_backups
  await_status(/\A\S+ healthy/, /backup 'nightly'.*\n +newest +(none|unknown)/)
  expect backup_metrics.fetch('due_timestamp_seconds') > Time.now.to_i, 'the first backup is overdue at once'

  id = scheduled_backup
  time = Time.parse(listed_backups.last.fetch('time')).to_i
  note await_status(/1 kept\n +newest +#{id}, .*\n +verified +the newest/)
  await_backup_metrics('newest_timestamp_seconds' => time, 'verified_timestamp_seconds' => time, 'kept' => 1,
                       'running' => 0, 'errors' => 0)

  note 'the repository is away'
  File.rename(repository_path, "#{repository_path}.away")
  planned('backup', exit_code: 1)
  note await_status(/\A\S+ healthy/, /notice: \S+ could not finish the backup 'nightly': .*\n +next: /, /newest +#{id}/)
  expect backup_metrics.fetch('errors').positive?, 'the metrics have no error'
  planned('status')

  File.rename("#{repository_path}.away", repository_path)
  planned('backup')
  await_status(/2 kept\n +newest +#{complete_backups.last}/)
  await_backup_metrics('kept' => 2, 'errors' => 0)

  note 'binary logs are archived'
  began = Time.now.to_i
  change(backup_values({ 'binlogs' => true }))
  run_until_logging
  wait_for_archive
  expect backup_metrics.fetch('archived_timestamp_seconds') >= began, 'the metrics do not show the uploads'
  Lab::Shell.wait_until('a span that can be restored', seconds: Lab::Scenario::BACKUP_SECONDS, every: 2) do
    backup_metrics.fetch('restorable_from_timestamp_seconds', 0) >= began
  end
  from = Time.parse(listed_backups.last.fetch('time')).utc
  await_backup_metrics('restorable_from_timestamp_seconds' => from.to_i, 'archive_gap' => 0, 'errors' => 0)
  note await_status(/archived +#{from.iso8601} to \S+ \(seqno \d+\)$/)
end
