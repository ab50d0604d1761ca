groups:
  - name: site
    rules:
      - {alert: Watchdog, expr: vector(1)}
      - {alert: NoDatabase, expr: 'absent(up{job="db"})', for: 2m}
