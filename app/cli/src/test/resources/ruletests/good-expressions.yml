rule_files: [rules.yml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - {series: 'requests_total{job="a",i="1"}', values: '0+30x20'}
      - {series: 'requests_total{job="a",i="2"}', values: '0+60x20'}
      - {series: 'requests_total{job="b",i="1"}', values: '100-1x5 _x3 stale 7x4'}
    promql_expr_test:
      - expr: job:requests:rate5m{job="a"}
        eval_time: 10m
        exp_samples: [{labels: 'job:requests:rate5m{job="a"}', value: 3}]
      - expr: job:requests:rate5m:max
        eval_time: 10m
        exp_samples: [{labels: 'job:requests:rate5m:max{kind="top"}', value: 3}]
      - expr: requests_total{job="b"}
        eval_time: 1m
        exp_samples: [{labels: 'requests_total{job="b",i="1"}', value: 98}]
      - expr: requests_total{job="b"}
        eval_time: 4m30s
        exp_samples: []
      - expr: count(requests_total) by (job)
        eval_time: 2m
        exp_samples:
          - {labels: '{job="b"}', value: 1}
          - {labels: '{job="a"}', value: 2}
      - expr: 1 + 1
        eval_time: 0m
        exp_samples: [{labels: '{}', value: 2}]
      - expr: time()
        eval_time: 5m
        exp_samples: [{labels: '{}', value: 300}]
      - expr: nothing_at_all
        eval_time: 5m
