# Alerts on Tocsin itself, for Tocsin or Prometheus. Each links to its runbook on a live member, or else names it in the manual.
# Those that read tocsin_problems stay quiet while a built-in alert reports the same cause.
groups:
  - name: tocsin
    rules:
      - alert: TocsinMemberDown
        expr: up{job="tocsin"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinmemberdown'

      - alert: TocsinMemberRestarting
        expr: changes(process_start_time_seconds{job="tocsin"}[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinmemberrestarting'

      - alert: TocsinPeerUnreachable
        expr: |
          alertmanager_cluster_failed_peers{job="tocsin"} > 0
          unless on (job, namespace) tocsin_problems{job="tocsin", kind="peer_lost", state!="quiet"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach all of its peers."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinpeerunreachable'

      - alert: TocsinClockWrong
        expr: |
          min without (peer) (abs(tocsin_mesh_clock_skew_seconds{job="tocsin"})) > 60
          unless on (job, namespace) tocsin_problems{job="tocsin", kind="clock_skewed", state!="quiet"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is over a minute from those of all its peers."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinclockwrong'

      - alert: TocsinReplicationLagging
        expr: max without (map) (tocsin_mesh_replication_lag_seconds{job="tocsin"}) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has changes that a peer has not acknowledged."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinreplicationlagging'

      - alert: TocsinSamplesIncomplete
        expr: tocsin_sample_replication_complete{job="tocsin"} == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks samples that its peers have."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinsamplesincomplete'

      - alert: TocsinReloadFailed
        expr: |
          (alertmanager_config_last_reload_successful{job="tocsin"} == 0 or tocsin_rule_files_quarantined{job="tocsin"} > 0)
          unless on (job, namespace) tocsin_problems{job="tocsin", kind=~"config_invalid|reload_failed", state!="quiet"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has an invalid configuration or rule file."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinreloadfailed'

      - alert: TocsinConfigMismatch
        expr: max without (config) (tocsin_cluster_config_mismatch_peers{job="tocsin"}) > 0
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a different configuration than a peer."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinconfigmismatch'

      - alert: TocsinNotificationsFailing
        expr: |
          rate(alertmanager_notification_requests_failed_total{job="tocsin"}[15m])
          / rate(alertmanager_notification_requests_total{job="tocsin"}[15m]) > 0.25
          and on (job, instance, integration) tocsin_outbox_entries{job="tocsin", state="pending"} > 0
          unless on (job, namespace) tocsin_problems{job="tocsin", kind=~"receiver_failing|paging_failed", state!="quiet"}
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} fails to deliver to {{ $labels.integration }}."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinnotificationsfailing'

      - alert: TocsinDeadLetters
        expr: |
          max by (job, namespace, receiver) (tocsin_outbox_entries{job="tocsin", state="dead"}) > 0
          unless on (job, namespace) tocsin_problems{job="tocsin", kind=~"receiver_failing|paging_failed", state="firing"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Notifications to {{ $labels.receiver }} were not delivered."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsindeadletters'

      - alert: TocsinAlertsRejected
        expr: increase(tocsin_alerts_limited_total{job="tocsin"}[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is rejecting new alerts."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinalertsrejected'

      - alert: TocsinRuleFailures
        expr: |
          increase(prometheus_rule_evaluation_failures_total{job="tocsin"}[5m]) > 0
          unless on (job, namespace) tocsin_problems{job="tocsin", kind="rule_failing", state="firing"}
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} fails to evaluate {{ $labels.rule_group }}."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinrulefailures'

      - alert: TocsinRuleResultsNotStored
        expr: |
          increase(prometheus_remote_storage_samples_failed_total{job="tocsin"}[10m]) > 0
          or increase(prometheus_remote_storage_samples_dropped_total{job="tocsin"}[10m]) > 0
          or min_over_time(prometheus_remote_storage_samples_pending{job="tocsin"}[2m]) > increase(prometheus_remote_storage_samples_total{job="tocsin"}[2m])
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write rule results to {{ $labels.remote_name }}."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinruleresultsnotstored'

      - alert: TocsinRuleEvaluationsMissed
        expr: increase(prometheus_rule_group_iterations_missed_total{job="tocsin"}[5m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} skips evaluations of {{ $labels.rule_group }}."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinruleevaluationsmissed'

      - alert: TocsinAlertsLeftWithoutIntegration
        expr: |
          max without (instance, pod) (increase(tocsin_alerts_left_without_integration_total{job="tocsin"}[1h])) > 0
          unless on (job, namespace) max_over_time(tocsin_problems{job="tocsin", kind="alerts_unrouted", state!="quiet"}[1h])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A change of the configuration has left firing alerts without any integration."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinalertsleftwithoutintegration'

      - alert: TocsinMemoryNearLimit
        expr: |
          tocsin_memory_used_bytes{job="tocsin", use=~"series|alerts|rule_state"}
          / tocsin_memory_limit_bytes{job="tocsin"} > 0.8
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is near its memory limit for {{ $labels.use }}."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsinmemorynearlimit'

      - alert: TocsinDiskWritesFailing
        expr: |
          (max without (map) (tocsin_log_refused{job="tocsin"}) > 0
          or increase(prometheus_tsdb_wal_writes_failed_total{job="tocsin"}[5m]) > 0)
          unless on (job, namespace) max_over_time(tocsin_problems{job="tocsin", kind="disk_failing", state!="quiet"}[5m])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its data directory."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsindiskwritesfailing'

      - alert: TocsinEventLoopSaturated
        expr: rate(tocsin_loop_busy_seconds_total{job="tocsin"}[5m]) > 0.9
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a saturated {{ $labels.loop }} loop."
          runbook: '{{ with query "tocsin_runbooks_served" }}{{ . | sortByLabel "url" | first | label "url" }}{{ else }}/runbooks{{ end }}#tocsineventloopsaturated'
