route:
  receiver: accepting
  group_by: [alertname]
  group_wait: 0s
  labels: {team: a}
  routes:
    - {matchers: [alertname=Rejected], receiver: rejecting}
    - {matchers: [alertname=Throttled], receiver: throttling}
    - {matchers: [alertname=OffHours], mute_time_intervals: [always]}
    - {matchers: [alertname=Flapping], group_interval: 2s}
    - include: integrations.yml
inhibit_rules:
  - {source_matchers: [alertname=Delivered], target_matchers: [alertname=Muted]}
time_intervals:
  - {name: always, time_intervals: [{weekdays: ["sunday:saturday"]}]}
receivers:
  - {name: accepting, webhook_configs: [{url: "http://RECEIVER/webhook"}]}
  - {name: rejecting, webhook_configs: [{url: "http://RECEIVER/400"}]}
  - {name: throttling, webhook_configs: [{url: "http://RECEIVER/429"}]}
