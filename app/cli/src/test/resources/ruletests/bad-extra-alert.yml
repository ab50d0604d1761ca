rule_files: [rules.yml]
tests:
  - input_series: [{series: 'lamp', values: '1x10'}]
    alert_rule_test: [{eval_time: 6m, alertname: Lingering, exp_alerts: []}]
