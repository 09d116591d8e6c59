# promtool test rules: what files/monitoring/alerts.yaml says, and when it says nothing.
rule_files: [../../files/monitoring/alerts.yaml]
evaluation_interval: 30s

tests:
  - name: a cluster that is down, and one that is down for a moment, as after a restart of the orchestrator
    interval: 30s
    input_series:
      - {series: 'plan_orchestrator_epoch{job="o", instance="p"}', values: '1x60'}
      - {series: 'plan_orchestrator_cluster_health{job="o", instance="p", cluster="a", health="down"}', values: '0x3 1x60'}
      - {series: 'plan_orchestrator_cluster_health{job="o", instance="p", cluster="b", health="down"}', values: '0x3 1 0x60'}
    alert_rule_test:
      - {eval_time: 2m, alertname: GaleraClusterDown, exp_alerts: []}
      - eval_time: 4m
        alertname: GaleraClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: o, instance: p, cluster: a, health: down}
            exp_annotations:
              summary: No member of a is Primary
              description: >-
                The members start the cluster again by themselves when their agents run. 'puppet galera status a' shows what
                that waits for. If somebody stopped the servers, run 'puppet galera start a'.

  - name: no member serves; not for a new cluster, one that is down, a gap, or one without watchers after a restart
    interval: 30s
    input_series:
      - {series: 'plan_orchestrator_members_serving{cluster="dead"}', values: '3x3 0x20'}
      - {series: 'plan_orchestrator_cluster_bootstrapped{cluster="dead"}', values: '1x24'}
      - {series: 'plan_orchestrator_member_watched{cluster="dead", member="db1"}', values: '1x5 0x20'}
      - {series: 'plan_orchestrator_members_serving{cluster="dead without watchers"}', values: '3x3 0x20'}
      - {series: 'plan_orchestrator_member_watched{cluster="dead without watchers", member="db1"}', values: '0x24'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="dead without watchers", member="db1"}', values: '1x24'}
      - {series: 'plan_orchestrator_members_serving{cluster="not heard yet"}', values: '3x3 0x20'}
      - {series: 'plan_orchestrator_member_watched{cluster="not heard yet", member="db1"}', values: '0x24'}
      - {series: 'plan_orchestrator_members_serving{cluster="new"}', values: '0x24'}
      - {series: 'plan_orchestrator_cluster_bootstrapped{cluster="new"}', values: '0x24'}
      - {series: 'plan_orchestrator_members_serving{cluster="down"}', values: '3x3 0x20'}
      - {series: 'plan_orchestrator_cluster_health{cluster="down", health="down"}', values: '0x3 1x20'}
      - {series: 'plan_orchestrator_members_serving{cluster="gap"}', values: '3x4 0 0 3x20'}
    promql_expr_test:
      - expr: count(ALERTS{severity="critical", alertstate="firing", cluster!=""}) by (alertname, cluster)
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="GaleraNoMemberServing", cluster="dead"}', value: 1}
          - {labels: '{alertname="GaleraNoMemberServing", cluster="dead without watchers"}', value: 1}
          - {labels: '{alertname="GaleraClusterDown", cluster="down"}', value: 1}

  - name: flow control that stops writes, slows them, or passes; a member that stays behind, and a backup that ends
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_flow_control_paused_ratio{cluster="stalls", member="db1"}', values: '0x17 1x5'}
      - {series: 'plan_orchestrator_member_flow_control_paused_ratio{cluster="stalls", member="db2"}', values: '0x17 1x5'}
      - {series: 'plan_orchestrator_member_flow_control_paused_ratio{cluster="slow", member="db1"}', values: '0.7x22'}
      - {series: 'plan_orchestrator_member_flow_control_paused_ratio{cluster="burst", member="db1"}', values: '0x14 0.9x4 1 0'}
      - {series: 'plan_orchestrator_member_lag_seconds{cluster="locked", member="db3"}', values: '0+60x22'}
      - {series: 'plan_orchestrator_member_lag_seconds{cluster="backup", member="db3"}', values: '0x12 60+60x7 0'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", cluster!=""}) by (alertname, cluster)
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="GaleraWritesStalled", cluster="stalls"}', value: 1}
          - {labels: '{alertname="GaleraFlowControl", cluster="slow"}', value: 1}
          - {labels: '{alertname="GaleraMemberBehind", cluster="locked"}', value: 1}

  - name: a cluster that waits for an operator, and one whose plan has failed
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_blocked{job="o", instance="p", cluster="a"}', values: '2x20'}
      - {series: 'plan_orchestrator_blocked{job="o", instance="p", cluster="b"}', values: '0x20'}
      - {series: 'plan_orchestrator_blocked{job="o", instance="p", cluster="c"}', values: '1x3 0x20'}
      - {series: 'plan_orchestrator_cluster_health{job="o", instance="p", cluster="b", health="failed"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: GaleraClusterBlocked, exp_alerts: []}
      - eval_time: 6m
        alertname: GaleraClusterBlocked
        exp_alerts:
          - exp_labels: {severity: critical, job: o, instance: p, cluster: a}
            exp_annotations:
              summary: a needs an operator
              description: "'puppet galera status a' shows what the cluster waits for, and the command that ends it."
          - exp_labels: {severity: critical, job: o, instance: p, cluster: b, health: failed}
            exp_annotations:
              summary: b needs an operator
              description: "'puppet galera status b' shows what the cluster waits for, and the command that ends it."

  - name: a member that fails for long, one that comes and goes, one that restarts, and none when a cluster was made smaller
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_cluster_health{cluster="fails", health="degraded"}', values: '0x9 1x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="flaps", health="degraded"}', values: '0x9 1 1 1 0 1 1 0 1 1 1 0 1 1 0 1 1 1 0 1 1 0 1 1 1 0 1 1 0'}
      - {series: 'plan_orchestrator_cluster_health{cluster="restarts", health="degraded"}', values: '0x9 1x3 0x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="shrinks", health="degraded"}', values: '0x60'}
      - {series: 'plan_orchestrator_cluster_size{cluster="shrinks"}', values: '3x9 2x60'}
      - {series: 'plan_orchestrator_members_serving{cluster="shrinks"}', values: '3x9 2x60'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="GaleraClusterDegraded"})
        eval_time: 14m
        exp_samples: []
      - expr: ALERTS{alertname="GaleraClusterDegraded", alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: 'ALERTS{alertname="GaleraClusterDegraded", alertstate="firing", severity="warning", cluster="fails", health="degraded"}'
            value: 1
          - labels: 'ALERTS{alertname="GaleraClusterDegraded", alertstate="firing", severity="warning", cluster="flaps", health="degraded"}'
            value: 1

  - name: members that are silent; one without a watcher, whose agent ran lately, is not; nor are all, after a restart of the orchestrator
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_serving{cluster="a", member="gone"}', values: '1x5 0x120'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="a", member="gone"}', values: '0+60x5 300x120'}
      - {series: 'plan_orchestrator_member_serving{cluster="a", member="unwatched"}', values: '1x120'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="a", member="unwatched"}', values: '0x29 1800x29 3600x60'}
      - {series: 'plan_orchestrator_member_serving{cluster="a", member="stopped"}', values: '0x120'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="a", member="stopped"}', values: '0+60x120'}
      - {series: 'plan_orchestrator_member_serving{cluster="a", member="restarted"}', values: '1x40 0x29 1x60'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="a", member="restarted"}', values: '0+60x40 _x29 4200+60x60'}
      - {series: 'plan_orchestrator_member_serving{cluster="a", member="never"}', values: '0x120'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="GaleraMemberSilent", alertstate="firing"}) by (member)
        eval_time: 50m
        exp_samples: [{labels: '{member="gone"}', value: 1}]
      - expr: count(ALERTS{alertname="GaleraMemberSilent", alertstate="firing"}) by (member)
        eval_time: 100m
        exp_samples: [{labels: '{member="gone"}', value: 1}, {labels: '{member="never"}', value: 1}]

  - name: a member in maintenance is switched off; another one fails meanwhile; one stays off after its maintenance
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_planned{cluster="planned", member="db3", task="maintenance"}', values: '0 1x39 0x30'}
      - {series: 'plan_orchestrator_member_serving{cluster="planned", member="db3"}', values: '1 0x45 1x30'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="planned", member="db3"}', values: '0x45 2760+60x30'}
      - {series: 'plan_orchestrator_member_planned{cluster="fault", member="db3", task="maintenance"}', values: '0 1x70'}
      - {series: 'plan_orchestrator_member_planned{cluster="fault", member="db2", task="maintenance"}', values: '0x70'}
      - {series: 'plan_orchestrator_member_serving{cluster="fault", member="db2"}', values: '1x10 0x60'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="fault", member="db2"}', values: '0+60x10 600x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="fault", health="down"}', values: '0x10 1x60'}
      - {series: 'plan_orchestrator_member_planned{cluster="one of five", member="db3", task="maintenance"}', values: '0 1x70'}
      - {series: 'plan_orchestrator_cluster_health{cluster="one of five", health="degraded"}', values: '0x10 1x60'}
      - {series: 'plan_orchestrator_member_planned{cluster="stays off", member="db3", task="maintenance"}', values: '0 1x39 0x30'}
      - {series: 'plan_orchestrator_member_serving{cluster="stays off", member="db3"}', values: '1 0x70'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="stays off", member="db3"}', values: '0x70'}
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertstate="firing", cluster!=""}[45m])) by (alertname, cluster)
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="GaleraMemberSilent", cluster="fault"}', value: 1}
          - {labels: '{alertname="GaleraClusterDown", cluster="fault"}', value: 1}
          - {labels: '{alertname="GaleraClusterDegraded", cluster="one of five"}', value: 1}
      - expr: count(count_over_time(ALERTS{alertstate="firing", cluster=~"planned|stays off"}[1h])) by (alertname, cluster)
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GaleraMemberSilent", cluster="stays off"}', value: 1}]

  - name: a planned stop, with the machines off, and the start; a start that fails; an outage soon after a start
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_planned{cluster="planned", member="db1", task="stop"}', values: '0 1x29 0x30'}
      - {series: 'plan_orchestrator_members_serving{cluster="planned"}', values: '3 3 0x33 3x30'}
      - {series: 'plan_orchestrator_member_serving{cluster="planned", member="db1"}', values: '1 1 0x33 1x30'}
      - {series: 'plan_orchestrator_member_heard_timestamp_seconds{cluster="planned", member="db1"}', values: '0x32 1980+60x30'}
      - {series: 'plan_orchestrator_cluster_health{cluster="planned", health="down"}', values: '0x32 1x2 0x30'}
      - {series: 'plan_orchestrator_member_planned{cluster="no start", member="db1", task="stop"}', values: '0 1x29 0x30'}
      - {series: 'plan_orchestrator_members_serving{cluster="no start"}', values: '3 3 0x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="no start", health="down"}', values: '0x30 1x30'}
      - {series: 'plan_orchestrator_member_planned{cluster="outage", member="db1", task="stop"}', values: '0 1x29 0x30'}
      - {series: 'plan_orchestrator_members_serving{cluster="outage"}', values: '3 3 0x29 3 3 0x30'}
      - {series: 'plan_orchestrator_cluster_health{cluster="outage", health="down"}', values: '0x30 1 0 0 1x30'}
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertstate="firing", cluster!=""}[1h])) by (alertname, cluster)
        eval_time: 36m
        exp_samples: [{labels: '{alertname="GaleraClusterDown", cluster="outage"}', value: 1}]
      - expr: count(count_over_time(ALERTS{alertstate="firing", cluster!=""}[1h])) by (alertname, cluster)
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="GaleraClusterDown", cluster="outage"}', value: 1}
          - {labels: '{alertname="GaleraClusterDown", cluster="no start"}', value: 1}

  - name: a slow rolling reboot; one that is stuck; one during which a second member fails
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_planned{cluster="slow", member="db1", task="reboot"}', values: '0 1x14 0x60'}
      - {series: 'plan_orchestrator_member_planned{cluster="slow", member="db2", task="reboot"}', values: '0 1x29 0x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="slow", health="degraded"}', values: '0 1x29 0x60'}
      - {series: 'plan_orchestrator_members_serving{cluster="slow"}', values: '3 2x29 3x60'}
      - {series: 'plan_orchestrator_cluster_size{cluster="slow"}', values: '3x90'}
      - {series: 'plan_orchestrator_member_planned{cluster="stuck", member="db1", task="restart"}', values: '0 1 0x60'}
      - {series: 'plan_orchestrator_member_planned{cluster="stuck", member="db2", task="restart"}', values: '0 1x60'}
      - {series: 'plan_orchestrator_member_planned{cluster="two away", member="db1", task="reboot"}', values: '0 1x14 0x60'}
      - {series: 'plan_orchestrator_cluster_health{cluster="two away", health="degraded"}', values: '0 1x14 0x60'}
      - {series: 'plan_orchestrator_members_serving{cluster="two away"}', values: '5 3x14 5x60'}
      - {series: 'plan_orchestrator_cluster_size{cluster="two away"}', values: '5x90'}
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertstate="firing", cluster!=""}[1h])) by (alertname, cluster)
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="GaleraRestartStuck", cluster="stuck"}', value: 1}
          - {labels: '{alertname="GaleraClusterDegraded", cluster="two away"}', value: 1}
    alert_rule_test:
      - {eval_time: 20m, alertname: GaleraRestartStuck, exp_alerts: []}
      - eval_time: 23m
        alertname: GaleraRestartStuck
        exp_alerts:
          - exp_labels: {severity: warning, cluster: stuck}
            exp_annotations:
              summary: The rolling restart of stuck makes no progress
              description: >-
                'puppet galera status stuck' shows which member it waits for. 'puppet galera restart stuck --cancel --yes'
                ends it.

  - name: an agent that does not run though it is asked to
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_run_wanted{cluster="a", member="db1"}', values: '0 1x40'}
      - {series: 'plan_orchestrator_member_run_wanted{cluster="a", member="db2"}', values: '0 1x3 0x40'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="GaleraAgentRunMissing", alertstate="firing"}) by (member)
        eval_time: 17m
        exp_samples: [{labels: '{member="db1"}', value: 1}]

  - name: an orchestrator that does not answer any more, beside another and what else is monitored
    interval: 1m
    input_series:
      - {series: 'up{job="o", instance="p"}', values: '1x10 0x30'}
      - {series: 'plan_orchestrator_epoch{job="o", instance="p"}', values: '1x10 _x30'}
      - {series: 'up{job="o", instance="q"}', values: '1x40'}
      - {series: 'plan_orchestrator_epoch{job="o", instance="q"}', values: '1x40'}
      - {series: 'up{job="node", instance="p"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 12m, alertname: PlanOrchestratorAbsent, exp_alerts: []}
      - eval_time: 17m
        alertname: PlanOrchestratorAbsent
        exp_alerts:
          - exp_labels: {severity: critical, job: o, instance: p}
            exp_annotations:
              summary: The orchestrator p does not answer
              description: >-
                Run 'systemctl status plan-orchestrator' on its host. If it runs, check the certificate with which Prometheus
                asks, and the rule that allows it.

  - name: an orchestrator that never answered
    interval: 1m
    input_series:
      - {series: 'up{job="o", instance="p"}', values: '0x40'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="PlanOrchestratorAbsent", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{value: 1, labels: '{}'}]

  - name: a certificate whose renewal is overdue; not one that is renewed in time, or not due yet
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_certificate_expiry_timestamp_seconds{kind="ca", name="CN=Puppet CA"}', values: '2419800x120'}
      - {series: 'plan_orchestrator_certificate_renewal_timestamp_seconds{kind="ca", name="CN=Puppet CA"}', values: '600x120'}
      - {series: 'plan_orchestrator_certificate_expiry_timestamp_seconds{kind="member", name="db1"}', values: '2419800x30 9999999x90'}
      - {series: 'plan_orchestrator_certificate_renewal_timestamp_seconds{kind="member", name="db1"}', values: '600x30 7580799x90'}
      - {series: 'plan_orchestrator_certificate_expiry_timestamp_seconds{kind="crl", name="CN=Puppet CA"}', values: '86400x120'}
      - {series: 'plan_orchestrator_certificate_renewal_timestamp_seconds{kind="crl", name="CN=Puppet CA"}', values: '64800x120'}
    alert_rule_test:
      - {eval_time: 1h, alertname: GaleraCertificateExpiring, exp_alerts: []}
      - eval_time: 90m
        alertname: GaleraCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, kind: ca, name: CN=Puppet CA}
            exp_annotations:
              summary: CN=Puppet CA (ca) expires on 1970-01-29 00:10:00 +0000 UTC
              description: >-
                Members cannot connect or rejoin after that. 'puppet agent -t' on that member, or else on the orchestrator's
                host, says what to renew.

  - name: backups that are overdue or not verified, also across a restart of the orchestrator; not during a planned stop
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_backup_due_timestamp_seconds{cluster="late", backup="n"}', values: '600x19 stale _x2 600x70'}
      - {series: 'plan_orchestrator_backup_verification_due_timestamp_seconds{cluster="late", backup="n"}', values: '600x90'}
      - {series: 'plan_orchestrator_backup_due_timestamp_seconds{cluster="timely", backup="n"}', values: '600x14 90000x75'}
      - {series: 'plan_orchestrator_backup_verification_due_timestamp_seconds{cluster="timely", backup="n"}', values: '600x29 90000x60'}
      - {series: 'plan_orchestrator_backup_due_timestamp_seconds{cluster="unverified", backup="n"}', values: '90000x90'}
      - {series: 'plan_orchestrator_backup_verification_due_timestamp_seconds{cluster="unverified", backup="n"}', values: '600x90'}
      - {series: 'plan_orchestrator_backup_due_timestamp_seconds{cluster="stopped", backup="n"}', values: '600x90'}
      - {series: 'plan_orchestrator_backup_verification_due_timestamp_seconds{cluster="stopped", backup="n"}', values: '600x90'}
      - {series: 'plan_orchestrator_member_planned{cluster="stopped", member="db1", task="stop"}', values: '1x90'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="GaleraBackupTooOld", alertstate="firing"}) by (cluster)
        eval_time: 24m
        exp_samples: []
      - expr: count(ALERTS{alertname="GaleraBackupTooOld", alertstate="firing"}) by (cluster)
        eval_time: 27m
        exp_samples: [{labels: '{cluster="late"}', value: 1}]
      - expr: count(ALERTS{alertname="GaleraBackupNotVerified", alertstate="firing"}) by (cluster)
        eval_time: 60m
        exp_samples: []
      - expr: count(ALERTS{alertname="GaleraBackupNotVerified", alertstate="firing"}) by (cluster)
        eval_time: 80m
        exp_samples: [{labels: '{cluster="unverified"}', value: 1}]

  - name: archiving that has stopped, never began or has a gap; not while the cluster is down, or for a gap that closes
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_backup_archived_timestamp_seconds{cluster="stuck", backup="n"}', values: '0+60x5 300x35'}
      - {series: 'plan_orchestrator_backup_archived_timestamp_seconds{cluster="never", backup="n"}', values: '0x40'}
      - {series: 'plan_orchestrator_backup_archived_timestamp_seconds{cluster="fine", backup="n"}', values: '0+60x40'}
      - {series: 'plan_orchestrator_backup_archived_timestamp_seconds{cluster="down", backup="n"}', values: '0x40'}
      - {series: 'plan_orchestrator_members_serving{cluster="stuck"}', values: '3x40'}
      - {series: 'plan_orchestrator_members_serving{cluster="never"}', values: '3x40'}
      - {series: 'plan_orchestrator_members_serving{cluster="fine"}', values: '3x40'}
      - {series: 'plan_orchestrator_members_serving{cluster="down"}', values: '0x40'}
      - {series: 'plan_orchestrator_backup_archive_gap{cluster="stuck", backup="n"}', values: '0x5 1x35'}
      - {series: 'plan_orchestrator_backup_archive_gap{cluster="fine", backup="n"}', values: '0x5 1x5 0x30'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="GaleraArchiveBehind", alertstate="firing"}) by (cluster)
        eval_time: 18m
        exp_samples: [{labels: '{cluster="never"}', value: 1}]
      - expr: count(ALERTS{alertname="GaleraArchiveBehind", alertstate="firing"}) by (cluster)
        eval_time: 25m
        exp_samples: [{labels: '{cluster="never"}', value: 1}, {labels: '{cluster="stuck"}', value: 1}]
      - expr: count(ALERTS{alertname="GaleraArchiveGap", alertstate="firing"}) by (cluster)
        eval_time: 14m
        exp_samples: []
      - expr: count(ALERTS{alertname="GaleraArchiveGap", alertstate="firing"}) by (cluster)
        eval_time: 18m
        exp_samples: [{labels: '{cluster="stuck"}', value: 1}]

  - name: lost files, a failed rehearsal until one passes, and an overdue one unless the backup is overdue, too
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_backup_archive_lost_files{cluster="bad", backup="n"}', values: '2x90'}
      - {series: 'plan_orchestrator_backup_archive_lost_files{cluster="fine", backup="n"}', values: '0x90'}
      - {series: 'plan_orchestrator_backup_rehearsal_failed{cluster="bad", backup="n", problem="a.b differs"}', values: '1x20'}
      - {series: 'plan_orchestrator_backup_rehearsal_failed{cluster="bad", backup="n"}', values: '_x21 0x69'}
      - {series: 'plan_orchestrator_backup_rehearsal_due_timestamp_seconds{cluster="bad", backup="n"}', values: '60x90'}
      - {series: 'plan_orchestrator_backup_rehearsal_due_timestamp_seconds{cluster="fine", backup="n"}', values: '9000x90'}
      - {series: 'plan_orchestrator_backup_rehearsal_due_timestamp_seconds{cluster="old", backup="n"}', values: '60x90'}
      - {series: 'plan_orchestrator_backup_due_timestamp_seconds{cluster="old", backup="n"}', values: '60x90'}
    promql_expr_test:
      - expr: &rehearsals count by (alertname, cluster, problem) (ALERTS{alertname=~"Galera(Rehearsal|ArchiveFiles).*", alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="GaleraRehearsalFailed", cluster="bad", problem="a.b differs"}', value: 1}]
      - expr: *rehearsals
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="GaleraArchiveFilesLost", cluster="bad"}', value: 1}
          - {labels: '{alertname="GaleraRehearsalOverdue", cluster="bad"}', value: 1}

  - name: a standby that loses its database, and then the active orchestrator, too
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_active{job="o", instance="p"}', values: '1x30 0x10'}
      - {series: 'plan_orchestrator_standbys{job="o", instance="p"}', values: '1x12 0x28'}
      - {series: 'plan_orchestrator_store_available{job="o", instance="p"}', values: '1x30 0x10'}
      - {series: 'plan_orchestrator_active{job="o", instance="q"}', values: '0x41'}
      - {series: 'plan_orchestrator_standbys{job="o", instance="q"}', values: '1x12 0x28'}
      - {series: 'plan_orchestrator_store_available{job="o", instance="q"}', values: '1x12 0x28'}
    promql_expr_test:
      - expr: &roles count by (alertname, instance) (ALERTS{alertname=~"PlanOrchestrator(No|Store).*", alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: *roles
        eval_time: 25m
        exp_samples:
          - {value: 1, labels: '{alertname="PlanOrchestratorNoStandby", instance="p"}'}
          - {value: 1, labels: '{alertname="PlanOrchestratorStoreUnavailable", instance="q"}'}
      - expr: *roles
        eval_time: 33m
        exp_samples:
          - {value: 1, labels: '{alertname="PlanOrchestratorNoneActive"}'}
          - {value: 1, labels: '{alertname="PlanOrchestratorStoreUnavailable", instance="q"}'}

  - name: a forgotten pause
    interval: 4m
    input_series:
      - {series: 'plan_orchestrator_cluster_paused{cluster="forgotten"}', values: '1x190'}
      - {series: 'plan_orchestrator_cluster_paused{cluster="recent"}', values: '0x160 1x30'}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="GaleraClusterPaused", alertstate="firing"})
        eval_time: 725m
        exp_samples: [{labels: '{cluster="forgotten"}', value: 1}]

  - name: writes that stall for 45 seconds in every two minutes; not one short stall, nor a long one that has its own alert
    interval: 15s
    input_series:
      - series: 'plan_orchestrator_check{cluster="often", code="writes_stalled", severity="critical"}'
        values: '1x2 stale _x4 1x2 stale _x4 1x2 stale _x4 1x2 stale _x4 1x2 stale _x4 1x2 stale _x4'
      - {series: 'plan_orchestrator_check{cluster="once", code="writes_stalled", severity="critical"}', values: '1x2 stale'}
      - {series: 'plan_orchestrator_check{cluster="long", code="writes_stalled", severity="critical"}', values: '1x20 stale'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", cluster!=""}) by (alertname, cluster)
        eval_time: 11m30s
        exp_samples: [{labels: '{alertname="GaleraCheckRecurring", cluster="often"}', value: 1}]

  - name: a machine that drops out every ten minutes; not one that has restarted twice
    interval: 1m
    input_series:
      - {series: 'plan_orchestrator_member_serving{cluster="often", member="a"}', values: '1x8 0 1x8 0 1x8 0 1x8 0 1x8 0 1x8'}
      - {series: 'plan_orchestrator_member_serving{cluster="twice", member="a"}', values: '1x8 0 1x8 0 1x40'}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing", cluster!=""}) by (alertname, cluster)
        eval_time: 55m
        exp_samples: [{labels: '{alertname="GaleraMemberFlapping", cluster="often"}', value: 1}]
