route:
  receiver: team
  group_by: [alertname]
  group_wait: 10s
  group_interval: 5m
  repeat_interval: 4h
  routes:
    - matchers: [severity="critical"]
      receiver: pager
inhibit_rules:
  - source_matchers: [alertname="NodeDown"]
    target_matchers: [alertname="ServiceDown"]
    equal: [node]
receivers:
  - name: team
  - name: pager
    webhook_configs: [{url: 'http://127.0.0.1:1/'}]
