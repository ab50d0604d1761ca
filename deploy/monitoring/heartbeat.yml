# For a dead man's switch: fires as long as samples arrive and rules are evaluated. See docs/guides/monitoring.md.
groups:
  - name: tocsin-heartbeat
    rules:
      - alert: TocsinHeartbeat
        expr: count(up{job!="tocsin"}) > 0
        labels: {severity: none}
