groups:
  - name: g
    rules: [{record: 'x', expr: 'sum(('}]
