rule_files: [rules.yml]
tests:
  - interval: 1m
    input_series: [{series: '{__name__="lamp", room=""}', values: '1'}]
    alert_rule_test: [{eval_time: 0m, alertname: Lingering, exp_alerts: [{}]}]
