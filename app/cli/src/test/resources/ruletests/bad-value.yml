rule_files: []
tests:
  - input_series: [{series: a, values: '1 2 3'}]
    promql_expr_test: [{expr: a, eval_time: 2m, exp_samples: [{labels: a, value: 4}]}]
