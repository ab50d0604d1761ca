groups:
  - name: demo
    interval: 2s
    rules:
      - record: instance:uptime:seconds
        expr: time() - process_start_time_seconds{job="tocsin"}

      # Fires about 10 seconds after the start and resolves 30 seconds later.
      - alert: TocsinStartedRecently
        expr: instance:uptime:seconds > 5 < 35
        for: 4s
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.instance }} has been up for {{ $value | printf "%.0f" }} seconds'
          description: This alert resolves 35 seconds after the start.

      # Always fires, so that an external monitor can detect a broken alerting pipeline.
      - alert: Watchdog
        expr: vector(1)
        labels:
          severity: none
        annotations:
          summary: Rule evaluation and routing are working.
