# What promtool 2.42 makes of templates in annotations, errors included.
rule_files:
- for-annotations.yml
evaluation_interval: 1m
tests:
- interval: 1m
  external_labels:
    cluster: eu
  external_url: http://prom.example:9090/prom
  input_series:
  - series: m{instance="a:9100",job="node"}
    values: 1234567.25 1234567.25
  - series: m{instance="b:9100",job="node"}
    values: 42 42
  alert_rule_test:
  - eval_time: 1m
    alertname: T000
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.049M
  - eval_time: 1m
    alertname: T001
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 123u
  - eval_time: 1m
    alertname: T002
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '0'
  - eval_time: 1m
    alertname: T003
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.235M
  - eval_time: 1m
    alertname: T004
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: -12.35k
  - eval_time: 1m
    alertname: T005
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1Mi
  - eval_time: 1m
    alertname: T006
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '0.5'
  - eval_time: 1m
    alertname: T007
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 2m 15s
  - eval_time: 1m
    alertname: T008
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 12.3ms
  - eval_time: 1m
    alertname: T009
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 0s
  - eval_time: 1m
    alertname: T010
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 14m 59s
  - eval_time: 1m
    alertname: T011
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 4d 0h 0m 0s
  - eval_time: 1m
    alertname: T012
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: -1.5s
  - eval_time: 1m
    alertname: T013
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 650ns
  - eval_time: 1m
    alertname: T014
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 95.9%
  - eval_time: 1m
    alertname: T015
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 0.01%
  - eval_time: 1m
    alertname: T016
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 150%
  - eval_time: 1m
    alertname: T017
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 2015-06-23 13:19:44.128 +0000 UTC
  - eval_time: 1m
    alertname: T018
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1970-01-01 00:00:00 +0000 UTC
  - eval_time: 1m
    alertname: T019
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.235M
  - eval_time: 1m
    alertname: T020
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 14d 6h 56m 7s
  - eval_time: 1m
    alertname: T021
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.235e+08%
  - eval_time: 1m
    alertname: T022
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.177Mi
  - eval_time: 1m
    alertname: T023
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '1234567.25'
  - eval_time: 1m
    alertname: T024
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1.234567e+06 1.23456725e+06 1.23456725e+06 1234567.250
  - eval_time: 1m
    alertname: T025
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '1.23456725e+06'
  - eval_time: 1m
    alertname: T026
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '1.23456725e+06'
  - eval_time: 1m
    alertname: T027
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: a:9100
  - eval_time: 1m
    alertname: T028
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: node
  - eval_time: 1m
    alertname: T029
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: map[__name__:m instance:a:9100 job:node]
  - eval_time: 1m
    alertname: T030
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: map[__name__:m instance:a:9100 job:node]
  - eval_time: 1m
    alertname: T031
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: ''
  - eval_time: 1m
    alertname: T032
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: __name__=m;instance=a:9100;job=node;
  - eval_time: 1m
    alertname: T033
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '3'
  - eval_time: 1m
    alertname: T034
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: high
  - eval_time: 1m
    alertname: T035
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: node
  - eval_time: 1m
    alertname: T036
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: Aa Bb CC
  - eval_time: 1m
    alertname: T037
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: ABCabc
  - eval_time: 1m
    alertname: T038
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: <b><c>
  - eval_time: 1m
    alertname: T039
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: abbac
  - eval_time: 1m
    alertname: T040
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'true'
  - eval_time: 1m
    alertname: T041
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'false'
  - eval_time: 1m
    alertname: T042
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: ::1
  - eval_time: 1m
    alertname: T043
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: host
  - eval_time: 1m
    alertname: T044
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: host
  - eval_time: 1m
    alertname: T045
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: foo:9100
  - eval_time: 1m
    alertname: T046
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 10.0.0.1:9100
  - eval_time: 1m
    alertname: T047
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: foo
  - eval_time: 1m
    alertname: T048
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '7815'
  - eval_time: 1m
    alertname: T049
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '86400'
  - eval_time: 1m
    alertname: T050
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T050: template: __alert_T050:1:115: executing "__alert_T050" at <parseDuration "nope">: error calling parseDuration: not a valid duration string: "nope">'
  - eval_time: 1m
    alertname: T052
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: /graph?g0.expr=up+%3D%3D+0&g0.tab=0
  - eval_time: 1m
    alertname: T053
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: /graph?g0.expr=rate%28x%5B5m%5D%29+%3E+1&g0.tab=1
  - eval_time: 1m
    alertname: T054
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1btrue
  - eval_time: 1m
    alertname: T055
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '2'
  - eval_time: 1m
    alertname: T058
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: a:9100
  - eval_time: 1m
    alertname: T059
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: a:9100=1.23456725e+06;b:9100=42;
  - eval_time: 1m
    alertname: T060
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T060: template: __alert_T060:1:130: executing "__alert_T060" at <first>: error calling first: first() called on vector with no elements>'
  - eval_time: 1m
    alertname: T061
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '42'
  - eval_time: 1m
    alertname: T062
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: nothing
  - eval_time: 1m
    alertname: T063
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '1.23460925e+06'
  - eval_time: 1m
    alertname: T064
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '2'
  - eval_time: 1m
    alertname: T066
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T066: template: __alert_T066:1:115: executing "__alert_T066" at <query "(">: error calling query: 1:2: parse error: unclosed left parenthesis>'
  - eval_time: 1m
    alertname: T071
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T071: template: __alert_T071:1:115: executing "__alert_T071" at <.Nope>: can''t evaluate field Nope in type struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value float64 }>'
  - eval_time: 1m
    alertname: T072
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T072: template: __alert_T072:1:115: executing "__alert_T072" at <humanize "x">: error calling humanize: strconv.ParseFloat: parsing "x": invalid syntax>'
  - eval_time: 1m
    alertname: T073
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '"a"'
  - eval_time: 1m
    alertname: T074
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: <b>&'
  - eval_time: 1m
    alertname: T075
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: a+b
  - eval_time: 1m
    alertname: T077
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: <b>
  - eval_time: 1m
    alertname: T078
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '&lt;b&gt;'
  - eval_time: 1m
    alertname: T079
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: it\'s
  - eval_time: 1m
    alertname: T080
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1 2x3
  - eval_time: 1m
    alertname: T081
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'x

          '
  - eval_time: 1m
    alertname: T082
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: node
  - eval_time: 1m
    alertname: T083
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: bc
  - eval_time: 1m
    alertname: T084
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: x y false
  - eval_time: 1m
    alertname: T085
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: true true true true false true
  - eval_time: 1m
    alertname: T086
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'false'
  - eval_time: 1m
    alertname: T087
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '6'
  - eval_time: 1m
    alertname: T088
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: text
  - eval_time: 1m
    alertname: T089
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: ' trim end'
  - eval_time: 1m
    alertname: T090
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'arg0:a arg1:b '
  - eval_time: 1m
    alertname: T091
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '[1.23456725e+06]'
  - eval_time: 1m
    alertname: T092
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T092: template: __alert_T092:1:124: executing "__alert_T092" at <{{template "missing"}}>: template "missing" not defined>'
  - eval_time: 1m
    alertname: T093
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 2015-06-23 13:19:44.128 +0000 UTC
  - eval_time: 1m
    alertname: T094
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '1970'
  - eval_time: 1m
    alertname: T098
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: map[cluster:eu]
  - eval_time: 1m
    alertname: T099
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: eu
  - eval_time: 1m
    alertname: T100
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: http://prom.example:9090/prom
  - eval_time: 1m
    alertname: T102
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 5 %!d(float64=1.23456725e+06)
  - eval_time: 1m
    alertname: T103
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: map[__name__:m instance:a:9100 job:node]
  - eval_time: 1m
    alertname: T104
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: float64 map[string]string
  - eval_time: 1m
    alertname: T105
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '<error expanding template: error executing template __alert_T105: template: __alert_T105:1:157: executing "__alert_T105" at <nil>: nil is not a command>'
  - eval_time: 1m
    alertname: T106
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 31 1000 97 true
  - eval_time: 1m
    alertname: T111
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: plain {text} without
  - eval_time: 1m
    alertname: T112
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 'job node and '
  - eval_time: 1m
    alertname: T116
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 6   3.1|ab      |+7
  - eval_time: 1m
    alertname: T117
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: A:9100
