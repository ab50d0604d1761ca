rule_files: [removed-rules.yml]
messages:
  layout: tocsin
  receivers:
    reverted: {layout: alertmanager}
event_senders:
  uptime: {routing_key: token-of-web.yml}
problems: {last_resort: last-resort}
