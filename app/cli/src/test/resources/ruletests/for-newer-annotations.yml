# Newer functions.
groups:
- name: g
  rules:
  - alert: N0
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ urlQueryEscape "a b&c*~" }}'
  - alert: N1
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ now }}'
  - alert: N2
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ (toDuration 90.5).String }}'
  - alert: N3
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ now | humanizeTimestamp }}'
