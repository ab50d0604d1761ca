# newer than Prometheus 2.42
rule_files: []
fuzzy_compare: true
tests:
  - input_series:
      - {series: a, values: '0.1'}
      - {series: h, values: '{{schema:0 sum:5 count:4 buckets:[1 2 1]}}'}
    promql_expr_test:
      - {expr: 'a * 3', eval_time: 0m, exp_samples: [{labels: '{}', value: 0.3}]}
      - {expr: 'h', eval_time: 0m, exp_samples: [{labels: h, histogram: '{{schema:0 sum:5 count:4 buckets:[1 2 1]}}'}]}
      - {expr: 'histogram_count(h)', eval_time: 0m, exp_samples: [{labels: '{}', value: 4}]}
