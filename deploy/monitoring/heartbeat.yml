# For a dead man's switch: fires as long as samples arrive and rules are evaluated.
# Any member has the instructions at /manual/guides/monitoring.html#dead-mans-switch.
groups:
  - name: tocsin-heartbeat
    rules:
      - alert: TocsinHeartbeat
        expr: count(up{job!="tocsin"}) > 0
        labels: {severity: none}
