groups:
  - name: records
    rules:
      - record: job:requests:rate5m
        expr: sum by (job) (rate(requests_total[5m]))
      - record: job:requests:rate5m:max
        expr: max(job:requests:rate5m)
        labels: {kind: top}
  - name: alerts
    rules:
      - alert: InstanceDown
        expr: up == 0
        for: 5m
        labels:
          severity: page
          team: '{{ $labels.job }}-team'
        annotations:
          summary: 'Instance {{ $labels.instance }} down'
          description: '{{ $labels.instance }} of {{ $labels.job }} is {{ $value }} since {{ $externalLabels.cluster }}'
      - alert: AlwaysFiring
        expr: vector(1)
      - alert: TooManyRequests
        expr: job:requests:rate5m > 10
        for: 2m
        annotations:
          rate: '{{ $value | humanize }}/s, {{ printf "%.2f" $value }}, link {{ $externalURL }}'
      - alert: Lingering
        expr: lamp == 1
        keep_firing_for: 3m
      - alert: Absent
        expr: absent(up{job="nothing"})
        for: 1m
      - alert: ManyKinds
        expr: kinds > 0
        labels: {severity: '{{ if gt $value 5.0 }}critical{{ else }}warning{{ end }}'}
        annotations: {others: '{{ range query "kinds" | sortByLabel "kind" }}{{ .Labels.kind }}={{ .Value }} {{ end }}'}
