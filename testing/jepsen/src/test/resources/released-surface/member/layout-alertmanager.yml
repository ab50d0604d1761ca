# For LayoutScenario and ProblemScenario. The alert about a failing receiver is refused with both severities.
global: {layout: tocsin}
route:
  receiver: nobody
  group_by: [alertname]
  group_wait: 0s
  labels: {team: a}
  routes:
    - {matchers: [alertname=DiskFull], receiver: layout, group_interval: 1s, continue: true}
    - {matchers: [alertname=DiskFull], receiver: reverted, group_interval: 1s}
    - {matchers: [alertname=Rejected], receiver: rejecting}
    - {matchers: [alertname=TocsinReceiverFailing, severity=warning], receiver: rejecting-warnings}
    - {matchers: [alertname=TocsinReceiverFailing, severity=critical], receiver: rejecting-pages}
    - include: integrations.yml
receivers:
  - name: nobody
  # Its last setting has no effect, which gives a warning.
  - {name: rejecting, webhook_configs: [{url: "http://RECEIVER/400", send_resolved: false, send_resolved_when_muted: true}]}
  - {name: rejecting-warnings, webhook_configs: [{url: "http://RECEIVER/400"}]}
  - {name: rejecting-pages, webhook_configs: [{url: "http://RECEIVER/400"}]}
  - {name: last-resort, webhook_configs: [{url: "http://RECEIVER/last-resort"}]}
  - name: layout
    slack_configs:
      - {api_url: "http://RECEIVER/slack/layout", send_resolved: true}
      - {api_url: "http://RECEIVER/slack/layout-off-when-muted", send_resolved: true, send_resolved_when_muted: false}
    email_configs:
      - {smarthost: SMARTHOST, require_tls: false, from: tocsin@example.org, to: layout@example.org, send_resolved: true}
    webhook_configs:
      - {url: "http://RECEIVER/webhook/beside-layout"}
      - {url: "http://RECEIVER/webhook/on-when-muted", send_resolved_when_muted: true}
  # layout-tocsin.yml gives it Alertmanager's messages.
  - name: reverted
    slack_configs: [{api_url: "http://RECEIVER/slack/reverted", send_resolved: true}]
    email_configs:
      - {smarthost: SMARTHOST, require_tls: false, from: tocsin@example.org, to: reverted@example.org, send_resolved: true}
