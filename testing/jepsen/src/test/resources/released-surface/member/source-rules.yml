groups: [{name: sites, rules: [{alert: TargetDown, expr: up == 0}]}]
