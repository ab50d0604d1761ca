route:
  receiver: chat
  group_by: [alertname, job]

receivers:
  - name: chat
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
