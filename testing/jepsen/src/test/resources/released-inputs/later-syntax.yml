groups:
  - name: first
    rules:
      - {alert: Down, expr: up == 0}
---
groups: [
