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
    c: {escalations: [{schedule: a, after: 1m}]}
    d: {escalations: [{person: a, after: 1m}]}
mustache: [{receiver: a, integration: slack, fields: {text: a}}]
problems:
  # Every name that it accepts, which guards the names of these alerts.
  disable:
    - TocsinAlertsRefused
    - TocsinAlertsRejected
    - TocsinAlertsUnrouted
    - TocsinClockSkewed
    - TocsinConfigInvalid
    - TocsinDiskFailing
    - TocsinEventRefused
    - TocsinLongSilence
    - TocsinMemberCutOff
    - TocsinOverloaded
    - TocsinPagingFailed
    - TocsinPeerLost
    - TocsinReceiverFailing
    - TocsinReloadRefused
    - TocsinRetentionTooShort
    - TocsinRuleFailing
    - TocsinRulesRemoved
    - TocsinSamplesStopped
    - TocsinSeriesWithoutSource
    - TocsinSourceSilent
    - TocsinSourcesMerged
    - TocsinStateLost
    - TocsinTeamConfigRejected
    - TocsinTeamLimitReached
    - TocsinTooManySources
    - TocsinWatchdogExpired
event_senders:
  a: {routing_key: 0123456789abcdef0123456789abcdef}
silences:
  policy: {}
  notices: {}
  recurring: [{name: a, comment: a, matchers: [a=b], time_intervals: [{weekdays: [monday]}]}]
storages:
  - {name: a, query: {urls: [http://localhost]}, write: {url: http://localhost, queue_config: {}}}
  - {name: b, read: {urls: [http://localhost]}}
  - name: c
    query: {urls: [http://localhost], sigv4: {region: a, access_key: a, secret_key: a}}
    write: {url: http://localhost, azuread: {workload_identity: {client_id: &id 00000000-0000-0000-0000-000000000000, tenant_id: *id}}}
  - name: d
    query: {urls: [http://localhost], azuread: {oauth: {client_id: *id, client_secret: a, tenant_id: *id}}}
shadow_rules:
  servers: [{urls: [http://localhost]}]
  groups: [{group: a}]
  live: [{group: a}]
scopes:
  label: a
  limits: {}
  allow: {}
  teams: {a: {limits: {}}}
on_call:
  people: {a: {notify: [{receiver: a}]}}
  schedules:
    a:
      fallback: a
      rotations: [{people: [a], start: "2020-01-06T09:00", length: 1w}]
      calendar: {url: http://localhost}
      notices: {}
  heartbeats: {a: {timeout: 1m}}
