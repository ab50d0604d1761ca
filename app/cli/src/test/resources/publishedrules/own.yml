# Forms that published rules are made of: joins that carry labels, ratios of rates, quantiles of
# buckets, absences, rules over rules.
groups:
- name: joins
  rules:
  - record: node_pod:memory:sum
    expr: |
      sum by (node, pod) (
        memory_bytes{job="cadvisor"}
        * on (namespace, pod) group_left (node) topk by (namespace, pod) (1, max by (namespace, pod, node) (pod_info{node!=""}))
      )
  - record: workload:owner
    expr: |
      max by (workload, pod) (label_replace(pod_owner{kind=~"A|B"}, "workload", "$1-$2", "kind", "(.)(.*)"))
  - alert: TooManyErrors
    expr: |
      (
        sum by (job) (rate(errors_total{code=~"5..|timeout"}[5m]))
      /
        sum by (job) (rate(requests_total[5m]))
      ) * 100 > 20
    for: 3m
    labels: {severity: page, share: '{{ printf "%.1f" $value }}'}
  - record: job:latency:p99
    expr: histogram_quantile(0.99, sum by (job, le) (rate(latency_seconds_bucket[5m])))
  - alert: Gone
    expr: absent(up{job="gone"} == 1)
    for: 10m
  - alert: Flapping
    expr: changes(state[15m]) > 2 unless on (instance) state == 0
    for: 2m
  - record: disk:full:hours
    expr: predict_linear(disk_free_bytes{device!~"ram.+"}[30m], 4 * 3600) < 0 or disk_free_bytes
