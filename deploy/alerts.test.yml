# Run with: promtool test rules alerts.test.yml
# Each alert must fire for the instance "bad", and not for "good". The series have one value per minute.
rule_files: [alerts.yml]

tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="sensocto", instance="bad"}', values: 0x30 }
      - { series: 'up{job="sensocto", instance="good"}', values: 1 0 0 1x27 }
    alert_rule_test:
      - alertname: SensoctoDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: Prometheus cannot scrape bad. }

  - interval: 1m
    input_series:
      - { series: 'process_start_time_seconds{job="sensocto", instance="bad"}', values: 0 1 2 3x27 }
      - { series: 'process_start_time_seconds{job="sensocto", instance="good"}', values: 0 1x29 }
    alert_rule_test:
      - alertname: SensoctoRestarting
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad restarted 3 times in 30 minutes. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_circuit_breaker_state{job="sensocto", instance="bad", dependency="database"}', values: 2x18 1 2 2 }
      - { series: 'sensocto_circuit_breaker_state{job="sensocto", instance="good", dependency="database"}', values: 2 2 0x28 }
    alert_rule_test:
      - alertname: SensoctoDatabaseUnavailable
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical, dependency: database }
            exp_annotations: { summary: bad cannot use its database. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_history_lag_ms{job="sensocto", instance="bad"}', values: 0+60000x30 }
      - { series: 'sensocto_history_lag_ms{job="sensocto", instance="good"}', values: 1000x30 }
    alert_rule_test:
      - alertname: SensoctoHistoryDelayed
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad has unstored samples that are more than a minute old. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_history_spilled_bytes{job="sensocto", instance="bad"}', values: 0+20000000x30 }
      - { series: 'sensocto_history_spilled_bytes{job="sensocto", instance="good"}', values: 1000000x30 }
    alert_rule_test:
      - alertname: SensoctoHistorySpilling
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad holds more than 256 MiB of samples in spill files. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_history_dropped_total{job="sensocto", instance="bad"}', values: 0x15 5x15 }
      - { series: 'sensocto_history_dropped_total{job="sensocto", instance="good"}', values: 5x30 }
    alert_rule_test:
      - alertname: SensoctoSamplesLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad dropped samples instead of storing them. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_history_spill_lost_total{job="sensocto", instance="bad"}', values: 0x15 5x15 }
      - { series: 'sensocto_history_spill_lost_total{job="sensocto", instance="good"}', values: 5x15 0x15 }
    alert_rule_test:
      - alertname: SensoctoSamplesLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad dropped samples instead of storing them. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_load_level{job="sensocto", instance="bad"}', values: 2x30 }
      - { series: 'sensocto_load_level{job="sensocto", instance="good"}', values: 1x17 3 1x12 }
    alert_rule_test:
      - alertname: SensoctoOverloaded
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad is under high load. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_memory_protection{job="sensocto", instance="bad"}', values: 1x30 }
      - { series: 'sensocto_memory_protection{job="sensocto", instance="good"}', values: 0x18 1x12 }
    alert_rule_test:
      - alertname: SensoctoMemoryLow
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad throttles devices to save memory. }

  - interval: 1m
    input_series:
      - { series: 'process_open_fds{job="sensocto", instance="bad"}', values: 750x30 }
      - { series: 'process_open_fds{job="sensocto", instance="good"}', values: 650x30 }
      - { series: 'process_max_fds{job="sensocto", instance="bad"}', values: 1000x30 }
      - { series: 'process_max_fds{job="sensocto", instance="good"}', values: 1000x30 }
    alert_rule_test:
      - alertname: SensoctoFileLimitNear
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad uses more than 70 % of its open file limit. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_disk_free_bytes{job="sensocto", instance="bad"}', values: 90x30 }
      - { series: 'sensocto_disk_free_bytes{job="sensocto", instance="good"}', values: 110x18 90 110x10 }
      - { series: 'sensocto_disk_size_bytes{job="sensocto", instance="bad"}', values: 1000x30 }
      - { series: 'sensocto_disk_size_bytes{job="sensocto", instance="good"}', values: 1000x30 }
    alert_rule_test:
      - alertname: SensoctoDiskNearlyFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad has less than 10 % of its disk left. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_backup_failed{job="sensocto", instance="bad"}', values: 1x30 }
      - { series: 'sensocto_backup_failed{job="sensocto", instance="good"}', values: 1x7 0x9 1x12 }
    alert_rule_test:
      - alertname: SensoctoBackupFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: The backups of bad are failing. }

  # "idle" takes no daily backups. "new" has just started, and has no backup yet.
  - interval: 1m
    input_series:
      - { series: 'sensocto_backup_timestamp_seconds{job="sensocto", instance="bad"}', values: 60x3000 }
      - { series: 'sensocto_backup_timestamp_seconds{job="sensocto", instance="good"}', values: 60x1440 86460x1560 }
      - { series: 'sensocto_backup_timestamp_seconds{job="sensocto", instance="idle"}', values: 0x3000 }
      - { series: 'sensocto_backup_timestamp_seconds{job="sensocto", instance="new"}', values: _x2970 0x30 }
      - { series: 'sensocto_backup_scheduled{job="sensocto", instance="bad"}', values: 1x3000 }
      - { series: 'sensocto_backup_scheduled{job="sensocto", instance="good"}', values: 1x3000 }
      - { series: 'sensocto_backup_scheduled{job="sensocto", instance="idle"}', values: 0x3000 }
      - { series: 'sensocto_backup_scheduled{job="sensocto", instance="new"}', values: _x2970 1x30 }
    alert_rule_test:
      - { alertname: SensoctoBackupOverdue, eval_time: 48h, exp_alerts: [] }
      - alertname: SensoctoBackupOverdue
        eval_time: 50h
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad has no backup from the last two days. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_clock_skew_ms{job="sensocto", instance="bad"}', values: 2500x10 -2500x20 }
      - { series: 'sensocto_clock_skew_ms{job="sensocto", instance="good"}', values: -1500x30 }
    alert_rule_test:
      - alertname: SensoctoClockSkewed
        eval_time: 10m
        exp_alerts: &skewed
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: The clocks of bad and its database differ by more than 2 s. }
      - { alertname: SensoctoClockSkewed, eval_time: 20m, exp_alerts: *skewed }

  - interval: 1m
    input_series:
      - { series: 'sensocto_alarm_notifications_oldest_seconds{job="sensocto", instance="bad"}', values: 0x13 0+60x16 }
      - { series: 'sensocto_alarm_notifications_oldest_seconds{job="sensocto", instance="good"}', values: 0x15 0+60x14 }
    alert_rule_test:
      - alertname: SensoctoAlarmsDelayed
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad has an alarm notification that is undelivered after 5 minutes. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_alarm_notifications_failed_total{job="sensocto", instance="bad"}', values: 0x15 1x15 }
      - { series: 'sensocto_alarm_notifications_failed_total{job="sensocto", instance="good"}', values: 1x30 }
    alert_rule_test:
      - alertname: SensoctoAlarmsFailed
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad failed to deliver an alarm notification. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_mail_failed_total{job="sensocto", instance="bad"}', values: 0x15 1x15 }
      - { series: 'sensocto_mail_failed_total{job="sensocto", instance="good"}', values: 1x30 }
    alert_rule_test:
      - alertname: SensoctoMailFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad failed to send email. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_replica_used{job="sensocto", instance="bad"}', values: 0x30 }
      - { series: 'sensocto_replica_used{job="sensocto", instance="good"}', values: 1x10 0x20 }
    alert_rule_test:
      - alertname: SensoctoReplicaUnused
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: bad does not read from its database replica. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_cluster_nats_connected{job="sensocto", instance="bad"}', values: 0x30 }
      - { series: 'sensocto_cluster_nats_connected{job="sensocto", instance="good"}', values: 1x30 }
    alert_rule_test:
      - alertname: SensoctoNatsDisconnected
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad is not connected to NATS. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_cluster_links{job="sensocto", instance="bad"}', values: 1x30 }
      - { series: 'sensocto_cluster_links{job="sensocto", instance="good"}', values: 2x30 }
      - { series: 'sensocto_cluster_nodes{job="sensocto", instance="bad"}', values: 3x30 }
      - { series: 'sensocto_cluster_nodes{job="sensocto", instance="good"}', values: 3x30 }
    alert_rule_test:
      - alertname: SensoctoLinksMissing
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: critical }
            exp_annotations: { summary: bad is not linked to all other nodes. }

  - interval: 1m
    input_series:
      - { series: 'sensocto_cluster_link_opens_total{job="sensocto", instance="bad"}', values: 0+4x30 }
      - { series: 'sensocto_cluster_link_opens_total{job="sensocto", instance="good"}', values: 2x12 4x18 }
      - { series: 'sensocto_cluster_nodes{job="sensocto", instance="bad"}', values: 3x30 }
      - { series: 'sensocto_cluster_nodes{job="sensocto", instance="good"}', values: 3x30 }
    alert_rule_test:
      - alertname: SensoctoLinksUnstable
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, instance: bad, severity: warning }
            exp_annotations: { summary: The links of bad reopen frequently. }

  - interval: 1m
    input_series:
      - { series: 'up{job="sensocto", instance="good"}', values: 1x10 stale }
    alert_rule_test:
      - { alertname: SensoctoNotScraped, eval_time: 10m, exp_alerts: [] }
      - alertname: SensoctoNotScraped
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: sensocto, severity: critical }
            exp_annotations: { summary: Prometheus has no Sensocto target. }
