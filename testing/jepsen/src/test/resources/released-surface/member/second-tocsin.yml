rule_files: [second-rules.yml]
scopes:
  label: namespace
  limits: {max_series: 1000, max_alerts: 1000}
  teams:
    shop: {rule_files: [invalid-rules.yml]}
