# Prometheus rules for galera::replica, whose health port has the metrics. docs/second-site.md explains the codes.
groups:
  - name: galera-replica
    rules:
      - alert: GaleraReplicaUnusable
        expr: galera_replica_problem{severity="critical"} == 1
        for: 2m
        annotations: &problem
          summary: The replica {{ $labels.instance }} of {{ $labels.cluster }} has the problem {{ $labels.code }}
          description: "'puppet galera replica' there shows the cause and the next step."

      - alert: GaleraReplicaDegraded
        expr: galera_replica_problem{severity="warning"} == 1
        for: 5m
        annotations: *problem

      - alert: GaleraReplicaAbsent
        expr: up == 0 and on (job, instance) last_over_time(galera_replica_state[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The replica {{ $labels.instance }} does not answer
          description: Run 'systemctl status galera-replica' there.
