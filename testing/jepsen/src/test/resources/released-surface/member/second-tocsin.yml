rule_files: [shadowed-rules.yml]
shadow_rules:
  servers: [{urls: ["http://RECEIVER/shadowed"]}]
  groups: [{group: moving}]
  interval: 1s
scopes:
  label: namespace
  limits: {max_series: 1000, max_alerts: 1000}
  teams:
    shop: {rule_files: [invalid-rules.yml]}
