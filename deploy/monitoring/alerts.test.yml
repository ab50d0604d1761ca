# tocsin test rules deploy/monitoring/alerts.test.yml
# In each test, one member stays healthy and the other fails after ten minutes.
rule_files: [alerts.yml, heartbeat.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="tocsin", instance="healthy"}', values: 1x60}
      - {series: 'up{job="tocsin", instance="failing"}', values: 1x9 0x50}
      - {series: 'tocsin_runbooks_served{job="tocsin", instance="healthy", url="https://tocsin.example.org/runbooks"}', values: 1x60}
    alert_rule_test:
      - {alertname: TocsinMemberDown, eval_time: 14m, exp_alerts: []}
      - alertname: TocsinMemberDown
        eval_time: 21m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing cannot be scraped.", runbook: "https://tocsin.example.org/runbooks#tocsinmemberdown"}

  - interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="tocsin", instance="healthy"}', values: 1x9 2x50}
      - {series: 'process_start_time_seconds{job="tocsin", instance="failing"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinMemberRestarting, eval_time: 9m, exp_alerts: []}
      - alertname: TocsinMemberRestarting
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing keeps restarting.", runbook: "/runbooks#tocsinmemberrestarting"}

  - interval: 1m
    input_series:
      - {series: 'alertmanager_cluster_failed_peers{job="tocsin", instance="healthy"}', values: 0x60}
      - {series: 'alertmanager_cluster_failed_peers{job="tocsin", instance="failing"}', values: 0x9 1x50}
    alert_rule_test:
      - {alertname: TocsinPeerUnreachable, eval_time: 19m, exp_alerts: []}
      - alertname: TocsinPeerUnreachable
        eval_time: 26m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing cannot reach all of its peers.", runbook: "/runbooks#tocsinpeerunreachable"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_mesh_clock_skew_seconds{job="tocsin", instance="healthy", peer="other"}', values: 0x60}
      - {series: 'tocsin_mesh_clock_skew_seconds{job="tocsin", instance="healthy", peer="failing"}', values: 0x9 300x50}
      - {series: 'tocsin_mesh_clock_skew_seconds{job="tocsin", instance="failing", peer="other"}', values: 0x9 -300x50}
      - {series: 'tocsin_mesh_clock_skew_seconds{job="tocsin", instance="failing", peer="healthy"}', values: 0x9 -300x50}
    alert_rule_test:
      - {alertname: TocsinClockWrong, eval_time: 19m, exp_alerts: []}
      - alertname: TocsinClockWrong
        eval_time: 21m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "The clock of failing is over a minute from those of all its peers.", runbook: "/runbooks#tocsinclockwrong"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_mesh_replication_lag_seconds{job="tocsin", instance="healthy", map="silences"}', values: 1x60}
      - {series: 'tocsin_mesh_replication_lag_seconds{job="tocsin", instance="failing", map="silences"}', values: 1x9 60x50}
    alert_rule_test:
      - {alertname: TocsinReplicationLagging, eval_time: 14m, exp_alerts: []}
      - alertname: TocsinReplicationLagging
        eval_time: 21m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing has changes that a peer has not acknowledged.", runbook: "/runbooks#tocsinreplicationlagging"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_sample_replication_complete{job="tocsin", instance="healthy"}', values: 1x60}
      - {series: 'tocsin_sample_replication_complete{job="tocsin", instance="failing"}', values: 1x9 0x50}
    alert_rule_test:
      - {alertname: TocsinSamplesIncomplete, eval_time: 39m, exp_alerts: []}
      - alertname: TocsinSamplesIncomplete
        eval_time: 46m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing lacks samples that its peers have.", runbook: "/runbooks#tocsinsamplesincomplete"}

  - interval: 1m
    input_series:
      - {series: 'alertmanager_config_last_reload_successful{job="tocsin", instance="healthy"}', values: 1x60}
      - {series: 'alertmanager_config_last_reload_successful{job="tocsin", instance="failing"}', values: 1x9 0x50}
      - {series: 'alertmanager_config_last_reload_successful{job="tocsin", namespace="a", instance="reported"}', values: 1x9 0x50}
      - {series: 'tocsin_problems{job="tocsin", namespace="a", kind="reload_failed", state="pending"}', values: _x10 1x50}
    alert_rule_test:
      - {alertname: TocsinReloadFailed, eval_time: 19m, exp_alerts: []}
      - alertname: TocsinReloadFailed
        eval_time: 26m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing has an invalid configuration or rule file.", runbook: "/runbooks#tocsinreloadfailed"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_rule_files_quarantined{job="tocsin", instance="healthy"}', values: 0x60}
      - {series: 'tocsin_rule_files_quarantined{job="tocsin", instance="failing"}', values: 0x9 1x50}
    alert_rule_test:
      - {alertname: TocsinReloadFailed, eval_time: 19m, exp_alerts: []}
      - alertname: TocsinReloadFailed
        eval_time: 26m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing has an invalid configuration or rule file.", runbook: "/runbooks#tocsinreloadfailed"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_cluster_config_mismatch_peers{job="tocsin", instance="healthy", config="rules"}', values: 0x60}
      - {series: 'tocsin_cluster_config_mismatch_peers{job="tocsin", instance="failing", config="rules"}', values: 0x9 1x50}
    alert_rule_test:
      - {alertname: TocsinConfigMismatch, eval_time: 29m, exp_alerts: []}
      - alertname: TocsinConfigMismatch
        eval_time: 36m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: warning}
            exp_annotations: {summary: "failing has a different configuration than a peer.", runbook: "/runbooks#tocsinconfigmismatch"}

  - interval: 1m
    input_series:
      - {series: 'alertmanager_notification_requests_failed_total{job="tocsin", instance="healthy", integration="slack"}', values: 0+1x60}
      - {series: 'alertmanager_notification_requests_failed_total{job="tocsin", instance="failing", integration="slack"}', values: 0x9 60+60x50}
      - {series: 'alertmanager_notification_requests_total{job="tocsin", instance="healthy", integration="slack"}', values: 0+60x60}
      - {series: 'alertmanager_notification_requests_total{job="tocsin", instance="failing", integration="slack"}', values: 0+60x60}
      - {series: 'tocsin_outbox_entries{job="tocsin", instance="healthy", integration="slack", state="pending"}', values: 1x60}
      - {series: 'tocsin_outbox_entries{job="tocsin", instance="failing", integration="slack", state="pending"}', values: 1x9 1x50}
    alert_rule_test:
      - {alertname: TocsinNotificationsFailing, eval_time: 19m, exp_alerts: []}
      - alertname: TocsinNotificationsFailing
        eval_time: 26m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, integration: slack, severity: critical}
            exp_annotations: {summary: "failing fails to deliver to slack.", runbook: "/runbooks#tocsinnotificationsfailing"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_outbox_entries{job="tocsin", instance="healthy", receiver="team", state="dead"}', values: 0x60}
      - {series: 'tocsin_outbox_entries{job="tocsin", instance="failing", receiver="team", state="dead"}', values: 0x9 1x50}
    alert_rule_test:
      - {alertname: TocsinDeadLetters, eval_time: 14m, exp_alerts: []}
      - alertname: TocsinDeadLetters
        eval_time: 21m
        exp_alerts:
          - exp_labels: {job: tocsin, receiver: team, severity: critical}
            exp_annotations: {summary: "Notifications to team were not delivered.", runbook: "/runbooks#tocsindeadletters"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_alerts_limited_total{job="tocsin", instance="healthy"}', values: 5x60}
      - {series: 'tocsin_alerts_limited_total{job="tocsin", instance="failing"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinAlertsRejected, eval_time: 9m, exp_alerts: []}
      - alertname: TocsinAlertsRejected
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: critical}
            exp_annotations: {summary: "failing is rejecting new alerts.", runbook: "/runbooks#tocsinalertsrejected"}

  - interval: 1m
    input_series:
      - {series: 'prometheus_rule_evaluation_failures_total{job="tocsin", instance="healthy", rule_group="node"}', values: 5x60}
      - {series: 'prometheus_rule_evaluation_failures_total{job="tocsin", instance="failing", rule_group="node"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinRuleFailures, eval_time: 24m, exp_alerts: []}
      - alertname: TocsinRuleFailures
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, rule_group: node, severity: critical}
            exp_annotations: {summary: "failing fails to evaluate node.", runbook: "/runbooks#tocsinrulefailures"}

  - interval: 1m
    input_series:
      - {series: 'prometheus_remote_storage_samples_pending{job="tocsin", instance="busy", remote_name="far"}', values: 50x60}
      - {series: 'prometheus_remote_storage_samples_total{job="tocsin", instance="busy", remote_name="far"}', values: 0+600x60}
      - {series: 'prometheus_remote_storage_samples_failed_total{job="tocsin", instance="busy", remote_name="far"}', values: 0x9 5x50}
      - {series: 'prometheus_remote_storage_samples_failed_total{job="tocsin", instance="rejected", remote_name="far"}', values: 0x9 60+60x50}
      - {series: 'prometheus_remote_storage_samples_dropped_total{job="tocsin", instance="full", remote_name="far"}', values: 0x9 60+60x50}
      - {series: 'prometheus_remote_storage_samples_pending{job="tocsin", instance="stuck", remote_name="far"}', values: 0x9 60+60x50}
      - {series: 'prometheus_remote_storage_samples_total{job="tocsin", instance="stuck", remote_name="far"}', values: 5x60}
    alert_rule_test:
      - {alertname: TocsinRuleResultsNotStored, eval_time: 24m, exp_alerts: []}
      - alertname: TocsinRuleResultsNotStored
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: rejected, remote_name: far, severity: critical}
            exp_annotations: {summary: "rejected cannot write rule results to far.", runbook: "/runbooks#tocsinruleresultsnotstored"}
          - exp_labels: {job: tocsin, instance: full, remote_name: far, severity: critical}
            exp_annotations: {summary: "full cannot write rule results to far.", runbook: "/runbooks#tocsinruleresultsnotstored"}
          - exp_labels: {job: tocsin, instance: stuck, remote_name: far, severity: critical}
            exp_annotations: {summary: "stuck cannot write rule results to far.", runbook: "/runbooks#tocsinruleresultsnotstored"}

  - interval: 1m
    input_series:
      - {series: 'prometheus_rule_group_iterations_missed_total{job="tocsin", instance="healthy", rule_group="node"}', values: 5x60}
      - {series: 'prometheus_rule_group_iterations_missed_total{job="tocsin", instance="failing", rule_group="node"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinRuleEvaluationsMissed, eval_time: 24m, exp_alerts: []}
      - alertname: TocsinRuleEvaluationsMissed
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, rule_group: node, severity: warning}
            exp_annotations: {summary: "failing skips evaluations of node.", runbook: "/runbooks#tocsinruleevaluationsmissed"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_memory_used_bytes{job="tocsin", instance="healthy", use="series"}', values: 70x60}
      - {series: 'tocsin_memory_used_bytes{job="tocsin", instance="failing", use="series"}', values: 70x9 90x50}
      - {series: 'tocsin_memory_limit_bytes{job="tocsin", instance="healthy", use="series"}', values: 100x60}
      - {series: 'tocsin_memory_limit_bytes{job="tocsin", instance="failing", use="series"}', values: 100x9 100x50}
    alert_rule_test:
      - {alertname: TocsinMemoryNearLimit, eval_time: 24m, exp_alerts: []}
      - alertname: TocsinMemoryNearLimit
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, use: series, severity: warning}
            exp_annotations: {summary: "failing is near its memory limit for series.", runbook: "/runbooks#tocsinmemorynearlimit"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_log_refused{job="tocsin", instance="healthy", map="silences"}', values: 0x60}
      - {series: 'tocsin_log_refused{job="tocsin", instance="failing", map="silences"}', values: 0x9 1x50}
    alert_rule_test:
      - {alertname: TocsinDiskWritesFailing, eval_time: 11m, exp_alerts: []}
      - alertname: TocsinDiskWritesFailing
        eval_time: 18m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: critical}
            exp_annotations: {summary: "failing cannot write to its data directory.", runbook: "/runbooks#tocsindiskwritesfailing"}

  - interval: 1m
    input_series:
      - {series: 'prometheus_tsdb_wal_writes_failed_total{job="tocsin", instance="healthy"}', values: 5x60}
      - {series: 'prometheus_tsdb_wal_writes_failed_total{job="tocsin", instance="failing"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinDiskWritesFailing, eval_time: 11m, exp_alerts: []}
      - alertname: TocsinDiskWritesFailing
        eval_time: 18m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, severity: critical}
            exp_annotations: {summary: "failing cannot write to its data directory.", runbook: "/runbooks#tocsindiskwritesfailing"}

  - interval: 1m
    input_series:
      - {series: 'tocsin_loop_busy_seconds_total{job="tocsin", instance="healthy", loop="pipeline"}', values: 0+30x60}
      - {series: 'tocsin_loop_busy_seconds_total{job="tocsin", instance="failing", loop="pipeline"}', values: 0x9 60+60x50}
    alert_rule_test:
      - {alertname: TocsinEventLoopSaturated, eval_time: 24m, exp_alerts: []}
      - alertname: TocsinEventLoopSaturated
        eval_time: 31m
        exp_alerts:
          - exp_labels: {job: tocsin, instance: failing, loop: pipeline, severity: warning}
            exp_annotations: {summary: "failing has a saturated pipeline loop.", runbook: "/runbooks#tocsineventloopsaturated"}

  # The heartbeat stops when samples from other jobs do.
  - interval: 1m
    input_series:
      - {series: 'up{job="tocsin"}', values: 1x30}
      - {series: 'up{job="node"}', values: 0x10}
    alert_rule_test:
      - {alertname: TocsinHeartbeat, eval_time: 10m, exp_alerts: [{exp_labels: {severity: none}}]}
      - {alertname: TocsinHeartbeat, eval_time: 20m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tocsin_alerts_left_without_integration_total{job="tocsin", instance="a"}', values: 0x9 3x80}
    alert_rule_test:
      - {alertname: TocsinAlertsLeftWithoutIntegration, eval_time: 9m, exp_alerts: []}
      - alertname: TocsinAlertsLeftWithoutIntegration
        eval_time: 11m
        exp_alerts:
          - exp_labels: {job: tocsin, severity: warning}
            exp_annotations: {summary: "A change of the configuration has left firing alerts without any integration.", runbook: "/runbooks#tocsinalertsleftwithoutintegration"}
      - {alertname: TocsinAlertsLeftWithoutIntegration, eval_time: 75m, exp_alerts: []}

  - name: a cause that a built-in alert reports raises no second alert
    interval: 1m
    input_series:
      - {series: 'alertmanager_cluster_failed_peers{job="tocsin", instance="a"}', values: 1x60}
      - {series: 'tocsin_problems{job="tocsin", kind="peer_lost", state="firing"}', values: 1x60}
      - {series: 'tocsin_mesh_clock_skew_seconds{job="tocsin", instance="a"}', values: 600x60}
      - {series: 'tocsin_problems{job="tocsin", kind="clock_skewed", state="firing"}', values: 1x60}
      - {series: 'alertmanager_config_last_reload_successful{job="tocsin", instance="a"}', values: 0x60}
      - {series: 'tocsin_problems{job="tocsin", kind="config_invalid", state="firing"}', values: 1x60}
      - {series: 'prometheus_rule_evaluation_failures_total{job="tocsin", instance="a"}', values: 0+1x60}
      - {series: 'tocsin_problems{job="tocsin", kind="rule_failing", state="firing"}', values: 1x60}
      - {series: 'tocsin_alerts_left_without_integration_total{job="tocsin", instance="a"}', values: 0x9 3x50}
      - {series: 'tocsin_problems{job="tocsin", kind="alerts_unrouted", state="firing"}', values: 1x60}
      - {series: 'tocsin_log_refused{job="tocsin", instance="a"}', values: 1x60}
      - {series: 'tocsin_problems{job="tocsin", kind="disk_failing", state="firing"}', values: 1x60}
      - {series: 'alertmanager_notification_requests_failed_total{job="tocsin"}', values: 0+1x60}
      - {series: 'alertmanager_notification_requests_total{job="tocsin"}', values: 0+1x60}
      - {series: 'tocsin_outbox_entries{job="tocsin", state="pending"}', values: 1x60}
      - {series: 'tocsin_outbox_entries{job="tocsin", state="dead"}', values: 1x60}
      - {series: 'tocsin_problems{job="tocsin", kind="receiver_failing", state="firing"}', values: 1x60}
    promql_expr_test:
      - {expr: 'ALERTS{alertname!="TocsinHeartbeat"}', eval_time: 40m, exp_samples: []}
