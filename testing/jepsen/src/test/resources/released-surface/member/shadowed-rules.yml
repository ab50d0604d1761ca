groups: [{name: moving, interval: 1s, rules: [{alert: Moving, expr: missing}]}]
