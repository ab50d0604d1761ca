rule_files: ['rule*.yml']
tests:
  - input_series: [{series: 'lamp', values: '1'}]
    alert_rule_test: [{eval_time: 0m, alertname: Lingering, exp_alerts: [{exp_labels: {}}]}]
  - input_series: [{series: 'lamp', values: '0'}]
    alert_rule_test: [{eval_time: 0m, alertname: Lingering, exp_alerts: []}]
