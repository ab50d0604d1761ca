rule_files: [rules.yml]
evaluation_interval: 2m
tests:
  - interval: 30s
    input_series: [{series: 'lamp', values: '0 0 0 0 1x20'}]
    alert_rule_test:
      - {eval_time: 1m59s, alertname: Lingering, exp_alerts: []}
      - {eval_time: 3m30s, alertname: Lingering, exp_alerts: [{exp_labels: {}}]}
