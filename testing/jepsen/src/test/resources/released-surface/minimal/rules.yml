groups: [{name: a, rules: [{alert: A, expr: a}]}]
