# The routing configuration of `tocsin demo`. It is an ordinary alertmanager.yml.
global:
  layout: tocsin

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
  # No route leads here. Its page in the console previews the messages for the firing alerts.
  - name: slack-and-mail
    slack_configs:
      - {api_url: 'https://slack.invalid/', send_resolved: true}
    email_configs:
      - {to: ops@example.org, from: tocsin@example.org, smarthost: 'smtp.invalid:587', send_resolved: true}
