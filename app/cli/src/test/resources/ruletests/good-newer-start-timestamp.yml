# newer than Prometheus 2.42
rule_files: []
tests:
  - start_timestamp: 2024-01-01T00:00:00Z
    input_series: [{series: a, values: '1 2 3'}]
    promql_expr_test:
      - {expr: 'a', eval_time: 2m, exp_samples: [{labels: a, value: 3}]}
      - {expr: 'year()', eval_time: 0m, exp_samples: [{labels: '{}', value: 2024}]}
