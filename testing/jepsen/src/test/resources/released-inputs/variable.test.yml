rule_files: [variable.yml]
tests:
  - input_series: [{series: up, values: 0 0}]
    alert_rule_test:
      - {eval_time: 1m, alertname: Down, exp_alerts: [{exp_annotations: {hint: 'look in %{PLACE}'}}]}
