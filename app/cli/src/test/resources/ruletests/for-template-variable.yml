# A template that cannot be parsed.
groups:
- name: g
  rules:
  - alert: B
    expr: m
    annotations:
      out: '{{ $nope }}'
