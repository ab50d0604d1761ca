rule_files: [rules.yml]
external_labels: {region: north}
evaluation: {per_source: [{file: rules.yml, labels: [cluster]}]}
alerting: {alert_relabel_configs: [{source_labels: [alertname], regex: NoDatabase, target_label: service, replacement: sms}]}
scopes: {label: team, teams: {shop: {rule_files: [shop-rules.yml], route_files: [shop.yml]}}}
on_call:
  heartbeats:
    backup: {timeout: 1h}
    prometheus: {timeout: 5m, matchers: ['alertname="Watchdog"']}
silences:
  recurring: [{name: patching, matchers: ['env="staging"'], comment: weekly, time_intervals: [{weekdays: [saturday]}]}]
