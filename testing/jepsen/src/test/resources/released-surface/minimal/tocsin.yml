evaluation: {}
self_scrape: {}
destinations: {}
otlp: {}
storage: {}
alerting:
  alert_relabel_configs: [{target_label: a}]
  alertmanagers:
    - static_configs: [{targets: ["localhost:1"]}]
      dns_sd_configs: [{names: [localhost]}]
      file_sd_configs: [{files: [a.yml]}]
      http_sd_configs: [{url: http://localhost}]
outbox:
  defaults: {}
  receivers:
    a: {rate: {per_second: 1}, digest: {above: 1}, fallback: {receiver: b}}
mustache: [{receiver: a, integration: slack, fields: {text: a}}]
silences:
  policy: {}
  notices: {}
  recurring: [{name: a, comment: a, matchers: [a=b], time_intervals: [{weekdays: [monday]}]}]
storages:
  - {name: a, query: {urls: [http://localhost]}, write: {url: http://localhost, queue_config: {}}}
  - {name: b, read: {urls: [http://localhost]}}
shadow_rules:
  servers: [{urls: [http://localhost]}]
  groups: [{group: a}]
  live: [{group: a}]
scopes:
  label: a
  limits: {}
  teams: {a: {limits: {}}}
