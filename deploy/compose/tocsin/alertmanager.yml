# Every alert goes to the mail catcher. The timers are short so that you need not wait.
global:
  layout: tocsin-everywhere
  smtp_smarthost: mail:1025
  smtp_require_tls: false
  smtp_from: tocsin@example.org
route:
  receiver: team
  group_by: [alertname]
  group_wait: 5s
  group_interval: 30s
receivers:
  - name: team
    email_configs:
      - to: ops@example.org
        send_resolved: true
