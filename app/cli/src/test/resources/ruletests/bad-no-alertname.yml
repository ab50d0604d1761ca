rule_files: [rules.yml]
tests:
  - alert_rule_test: [{eval_time: 0m, exp_alerts: []}]
