rule_files: [second-rules.yml]
evaluation: {max_settle: 0s}
scopes:
  label: namespace
  limits: {max_series: 1000, max_alerts: 1000}
  teams:
    shop: {rule_files: [invalid-rules.yml]}
