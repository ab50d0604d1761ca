rule_files: [rules.yml]
tests:
  - interval: 1m
    input_series: []
    alert_rule_test:
      - {eval_time: 0m, alertname: Absent, exp_alerts: []}
      - {eval_time: 1m, alertname: Absent, exp_alerts: [{exp_labels: {job: nothing}}]}
