# The routing configuration of `tocsin demo`. It is an ordinary alertmanager.yml.
route:
  receiver: inbox
  group_by: [alertname]
  group_wait: 2s
  group_interval: 5s
  repeat_interval: 1h
  routes:
    - matchers: [ alertname="Watchdog" ]
      receiver: discard

receivers:
  # The built-in receiver: it keeps the newest notifications and shows them under /receivers.
  - name: inbox
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
  - name: discard
