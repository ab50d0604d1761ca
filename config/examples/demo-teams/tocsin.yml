# `tocsin demo --teams` sends samples whose label `team` is shop or data.
scopes:
  label: team
  limits: {max_series: 1000, max_alerts: 100, max_silences: 20, max_rules: 50}
  teams:
    shop:
      rule_files: [shop-rules.yml]
      route_files: [shop-routes.yml]
    data:
      rule_files: [data-rules.yml]
      route_files: [data-routes.yml]
      limits: {max_notifications_per_minute: 30}
