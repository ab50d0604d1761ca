rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series: [{series: 'lamp{room="hall"}', values: '1 1 0 0 0 0 0 0'}]
    alert_rule_test:
      - {eval_time: 1m, alertname: Lingering, exp_alerts: [{exp_labels: {room: hall}}]}
      - {eval_time: 4m, alertname: Lingering, exp_alerts: [{exp_labels: {room: hall}}]}
      - {eval_time: 5m, alertname: Lingering, exp_alerts: []}
