rule_files: [rules.yml, invalid-rules.yml, shadowed-rules.yml]
evaluation: {interval: 1s, quarantine: true}
alerting:
  alertmanagers:
    - static_configs: [{targets: ["RECEIVER"]}]
    - static_configs: [{targets: ["RECEIVER"]}]
      relabel_configs: [{action: drop}]
storages:
  - name: queried
    query: {urls: ["http://RECEIVER/query"]}
    write: {url: "http://RECEIVER/write"}
  - name: read
    read: {urls: ["http://RECEIVER/read"]}
silences:
  policy: {max_duration: 1d, comment_pattern: ".+"}
  notices: {expiring_within: 1m}
shadow_rules:
  servers: [{urls: ["http://RECEIVER/shadowed"]}]
  groups: [{group: moving}]
  interval: 1s
