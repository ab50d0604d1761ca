groups:
  - name: g
    rules: [{record: 'x', expr: 'a * on() a'}]
