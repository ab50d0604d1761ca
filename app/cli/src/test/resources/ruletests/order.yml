groups:
  - name: first
    rules: [{record: made, expr: half * 2}]
  - name: second
    rules: [{record: half, expr: x}]
