route:
  receiver: team-chat
  group_by: [alertname, region]
  group_wait: 5s
  group_interval: 1m
  routes:
    - matchers: [ severity="critical" ]
      receiver: pager

inhibit_rules:
  - source_matchers: [ alertname="NodeDown" ]
    target_matchers: [ alertname!="NodeDown" ]
    equal: [instance]

# All use the built-in receiver, which shows its notifications under /receivers.
receivers:
  - name: pager
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
  - name: team-chat
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
  - name: ana-phone
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
  - name: ben-phone
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
