groups: [{name: invalid, rules: [{alert: Invalid, expr: "("}]}]
