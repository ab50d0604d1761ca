# The teams' routes inherit these settings. What none of them takes goes to the platform team.
route:
  receiver: platform
  group_by: [alertname]
  group_wait: 5s
  group_interval: 1m

receivers:
  - name: platform
    webhook_configs:
      - url: http://127.0.0.1:9093/api/tocsin/v1/inbox
