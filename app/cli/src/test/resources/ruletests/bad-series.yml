rule_files: []
tests:
  - input_series: [{series: 'a{', values: '1'}]
    promql_expr_test: [{expr: 'a', eval_time: 0m}]
