route:
  receiver: chat
  routes:
    - matchers: [ severity="critical" ]
      receiver: pager

receivers:
  - name: chat
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
  - name: pager
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
