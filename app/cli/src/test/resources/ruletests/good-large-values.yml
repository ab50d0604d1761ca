rule_files: []
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: big, values: '1e300 -1e300 Inf -Inf NaN 0.1'}
    promql_expr_test:
      - {expr: big, eval_time: 0m, exp_samples: [{labels: big, value: 1e300}]}
      - {expr: big, eval_time: 2m, exp_samples: [{labels: big, value: .inf}]}
      - {expr: 'big * 3', eval_time: 5m, exp_samples: [{labels: '{}', value: 0.30000000000000004}]}
