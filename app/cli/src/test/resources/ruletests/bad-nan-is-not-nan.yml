rule_files: []
tests:
  - input_series: [{series: a, values: 'NaN'}]
    promql_expr_test: [{expr: a, eval_time: 0m, exp_samples: [{labels: a, value: .nan}]}]
