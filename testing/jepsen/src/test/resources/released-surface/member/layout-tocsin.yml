rule_files: [removed-rules.yml]
messages:
  layout: tocsin
  receivers:
    reverted: {layout: alertmanager}
problems: {last_resort: last-resort}
