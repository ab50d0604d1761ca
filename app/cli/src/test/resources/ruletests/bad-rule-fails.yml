rule_files: [failing.yml]
tests:
  - input_series: [{series: 'a{x="1"}', values: '1'}, {series: 'a{x="2"}', values: '1'}]
    promql_expr_test: [{expr: 'count(a)', eval_time: 0m, exp_samples: [{labels: '{}', value: 2}]}]
