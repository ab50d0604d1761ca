rule_files: [rules.yml, invalid-rules.yml, shadowed-rules.yml, source-rules.yml]
# Without max_settle, each evaluation would wait as long as the scenario's samples are old.
evaluation:
  interval: 1s
  quarantine: true
  max_settle: 0s
  source_timeout: 1s
  per_source: [{file: source-rules.yml, labels: [site], expect: [{site: eu}, {site: gone}]}]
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
on_call:
  people:
    ana: {notify: [{receiver: ana}]}
    ben: {notify: [{receiver: ben}]}
  schedules:
    primary: {fallback: accepting, rotations: [{people: [ana], start: '2020-01-06T09:00', length: 1w}]}
    weekly: {fallback: accepting, rotations: [{people: [ana, ben], start: '2020-01-06T09:00', length: 1w}]}
    # It gets no override, so it has a backup in every week.
    paired: {fallback: accepting, rotations: [{people: [ana, ben], start: '2020-01-06T09:00', length: 1w}]}
    vacant: {fallback: accepting, rotations: [{people: [ana], start: '2099-01-05T09:00', length: 1w}]}
    imported:
      fallback: accepting
      calendar: {url: "http://RECEIVER/paging/calendar.ics"}
      notices: {problems: false}
    identified:
      fallback: accepting
      calendar: {url: "http://RECEIVER/paging/calendar.ics/identified", user_agent: Agent/1}
      notices: {problems: false}
  heartbeats:
    backup: {timeout: 1s, labels: {team: a}}
event_senders:
  uptime: {routing_key: token-of-web.yml}
outbox:
  receivers:
    pager: {escalations: [{schedule: primary, after: 0s}]}
    stepped:
      escalations:
        - {person: ben, after: 0s}
        - {person: ana, after: 5m, matchers: [severity=critical]}
    unreachable: {escalations: [{receiver: rejecting, after: 0s}]}
