tests:
  - alert_rule_test: [{alertname: A}]
    promql_expr_test: [{expr: a}]
