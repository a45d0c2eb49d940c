# Prometheus alert rules. docs/monitoring.md explains how to respond to each alert.
groups:
  - name: sensocto
    rules:
      - alert: SensoctoDown
        expr: up{job="sensocto"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."

      - alert: SensoctoNotScraped
        expr: absent(up{job="sensocto"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus has no Sensocto target."

      - alert: SensoctoRestarting
        expr: changes(process_start_time_seconds{job="sensocto"}[30m]) >= 3
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in 30 minutes."

      - alert: SensoctoDatabaseUnavailable
        expr: max_over_time(sensocto_circuit_breaker_state{job="sensocto", dependency="database"}[30s]) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot use its database."

      - alert: SensoctoHistoryDelayed
        expr: sensocto_history_lag_ms{job="sensocto"} > 60000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has unstored samples that are more than a minute old."

      - alert: SensoctoHistorySpilling
        expr: sensocto_history_spilled_bytes{job="sensocto"} > 256 * 1024 * 1024
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} holds more than 256 MiB of samples in spill files."

      - alert: SensoctoSamplesLost
        expr: >-
          increase(sensocto_history_dropped_total{job="sensocto"}[10m]) > 0
          or increase(sensocto_history_spill_lost_total{job="sensocto"}[10m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} dropped samples instead of storing them."

      - alert: SensoctoOverloaded
        expr: avg_over_time(sensocto_load_level{job="sensocto"}[5m]) >= 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is under high load."

      - alert: SensoctoMemoryLow
        expr: sensocto_memory_protection{job="sensocto"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} throttles devices to save memory."

      - alert: SensoctoFileLimitNear
        expr: process_open_fds{job="sensocto"} / process_max_fds{job="sensocto"} > 0.7
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses more than 70 % of its open file limit."

      - alert: SensoctoDiskNearlyFull
        expr: sensocto_disk_free_bytes{job="sensocto"} / sensocto_disk_size_bytes{job="sensocto"} < 0.1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has less than 10 % of its disk left."

      - alert: SensoctoBackupFailing
        expr: sensocto_backup_failed{job="sensocto"} == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The backups of {{ $labels.instance }} are failing."

      - alert: SensoctoBackupOverdue
        expr: >-
          time() - sensocto_backup_timestamp_seconds{job="sensocto"} > 2 * 86400
          and sensocto_backup_scheduled{job="sensocto"} == 1
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no backup from the last two days."

      - alert: SensoctoClockSkewed
        expr: abs(sensocto_clock_skew_ms{job="sensocto"}) > 2000
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The clocks of {{ $labels.instance }} and its database differ by more than 2 s."

      - alert: SensoctoAlarmsDelayed
        expr: sensocto_alarm_notifications_oldest_seconds{job="sensocto"} > 300
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has an alarm notification that is undelivered after 5 minutes."

      - alert: SensoctoAlarmsFailed
        expr: increase(sensocto_alarm_notifications_failed_total{job="sensocto"}[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} failed to deliver an alarm notification."

      - alert: SensoctoMailFailing
        expr: increase(sensocto_mail_failed_total{job="sensocto"}[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} failed to send email."

      - alert: SensoctoReplicaUnused
        expr: sensocto_replica_used{job="sensocto"} == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not read from its database replica."

  - name: sensocto-cluster
    rules:
      - alert: SensoctoNatsDisconnected
        expr: sensocto_cluster_nats_connected{job="sensocto"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not connected to NATS."

      - alert: SensoctoLinksMissing
        expr: sensocto_cluster_links{job="sensocto"} < sensocto_cluster_nodes{job="sensocto"} - 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not linked to all other nodes."

      - alert: SensoctoLinksUnstable
        expr: >-
          increase(sensocto_cluster_link_opens_total{job="sensocto"}[10m])
          > 5 * sensocto_cluster_nodes{job="sensocto"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The links of {{ $labels.instance }} reopen frequently."
