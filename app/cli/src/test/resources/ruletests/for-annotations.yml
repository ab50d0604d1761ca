# Templates in annotations; the expectations are in good-annotations.yml.
groups:
- name: g
  rules:
  - alert: T000
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize 1048576.0 }}'
  - alert: T001
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize 0.000123 }}'
  - alert: T002
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize 0.0 }}'
  - alert: T003
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize "1234567" }}'
  - alert: T004
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize -12345.678 }}'
  - alert: T005
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize1024 1048576 }}'
  - alert: T006
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize1024 0.5 }}'
  - alert: T007
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 135.3563 }}'
  - alert: T008
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 0.0123 }}'
  - alert: T009
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 0.0 }}'
  - alert: T010
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 899.9 }}'
  - alert: T011
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 345600.0 }}'
  - alert: T012
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration -1.5 }}'
  - alert: T013
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeDuration 6.5e-7 }}'
  - alert: T014
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizePercentage 0.959 }}'
  - alert: T015
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizePercentage 0.0001 }}'
  - alert: T016
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizePercentage 1.5 }}'
  - alert: T017
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeTimestamp 1435065584.128 }}'
  - alert: T018
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanizeTimestamp 0.0 }}'
  - alert: T019
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value | humanize }}'
  - alert: T020
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value | humanizeDuration }}'
  - alert: T021
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value | humanizePercentage }}'
  - alert: T022
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value | humanize1024 }}'
  - alert: T023
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value | printf "%.2f" }}'
  - alert: T024
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ printf "%e %g %v %08.3f" $value $value $value $value }}'
  - alert: T025
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $value }}'
  - alert: T026
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ .Value }}'
  - alert: T027
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $labels.instance }}'
  - alert: T028
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ .Labels.job }}'
  - alert: T029
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $labels }}'
  - alert: T030
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ .Labels }}'
  - alert: T031
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $labels.missing }}'
  - alert: T032
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ range $k, $v := $labels }}{{ $k }}={{ $v }};{{ end }}'
  - alert: T033
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ len $labels }}'
  - alert: T034
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ if gt $value 10.0 }}high{{ else }}low{{ end }}'
  - alert: T035
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ if eq $labels.job "node" }}node{{ end }}'
  - alert: T036
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ title "aa bb CC" }}'
  - alert: T037
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ toUpper "aBc" }}{{ toLower "aBc" }}'
  - alert: T038
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ reReplaceAll "a(.)" "<$1>" "abac" }}'
  - alert: T039
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ reReplaceAll "(?P<x>b)" "${x}${x}" "abac" }}'
  - alert: T040
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ match "^a.*c$" "abac" }}'
  - alert: T041
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ match "x" "abac" }}'
  - alert: T042
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripPort "[::1]:6006" }}'
  - alert: T043
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripPort "host:9100" }}'
  - alert: T044
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripPort "host" }}'
  - alert: T045
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripDomain "foo.example.com:9100" }}'
  - alert: T046
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripDomain "10.0.0.1:9100" }}'
  - alert: T047
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ stripDomain "foo" }}'
  - alert: T048
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ parseDuration "2h10m15s" }}'
  - alert: T049
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ parseDuration "1d" }}'
  - alert: T050
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ parseDuration "nope" }}'
  - alert: T052
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ graphLink "up == 0" }}'
  - alert: T053
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ tableLink "rate(x[5m]) > 1" }}'
  - alert: T054
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ with args 1 "b" true }}{{ .arg0 }}{{ .arg1 }}{{ .arg2 }}{{ end }}'
  - alert: T055
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "m" | len }}'
  - alert: T058
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "m" | sortByLabel "instance" | first | label "instance" }}'
  - alert: T059
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ range query "m" | sortByLabel "instance" }}{{ .Labels.instance }}={{ .Value }};{{ end }}'
  - alert: T060
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "none" | first | value }}'
  - alert: T061
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ with query "m{instance=''b:9100''}" }}{{ . | first | value | humanize }}{{ end }}'
  - alert: T062
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ with query "none" }}some{{ else }}nothing{{ end }}'
  - alert: T063
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "sum(m)" | first | value }}'
  - alert: T064
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "1 + 1" | first | value }}'
  - alert: T066
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ query "(" | len }}'
  - alert: T071
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ .Nope }}'
  - alert: T072
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ humanize "x" }}'
  - alert: T073
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ "a" | printf "%q" }}'
  - alert: T074
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ "<b>&''" }}'
  - alert: T075
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ "a b" | urlquery }}'
  - alert: T077
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ safeHtml "<b>" }}'
  - alert: T078
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ html "<b>" }}'
  - alert: T079
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ js "it''s" }}'
  - alert: T080
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ print 1 2 "x" 3 }}'
  - alert: T081
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ println "x" }}'
  - alert: T082
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ index $labels "job" }}'
  - alert: T083
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ slice "abcdef" 1 3 }}'
  - alert: T084
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ and true "x" }} {{ or "" "y" }} {{ not true }}'
  - alert: T085
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ eq 1 1 }} {{ ne 1 2 }} {{ lt 1 2 }} {{ le 2 2 }} {{ gt 1 2 }} {{ ge 2 1 }}'
  - alert: T086
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ eq 1.0 $value }}'
  - alert: T087
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $x := 5 }}{{ $x = 6 }}{{ $x }}'
  - alert: T088
    expr: m{instance='a:9100'}
    annotations:
      out: '{{/* a comment */}}text'
  - alert: T089
    expr: m{instance='a:9100'}
    annotations:
      out: '{{- " trim " -}}   end'
  - alert: T090
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ range $i, $e := args "a" "b" }}{{ $i }}:{{ $e }} {{ end }}'
  - alert: T091
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ define "t" }}[{{ . }}]{{ end }}{{ template "t" $value }}'
  - alert: T092
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ template "missing" }}'
  - alert: T093
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ toTime 1435065584.128 }}'
  - alert: T094
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ (toTime 0.0).Year }}'
  - alert: T098
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $externalLabels }}'
  - alert: T099
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $externalLabels.cluster }}'
  - alert: T100
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ $externalURL }}'
  - alert: T102
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ printf "%d" 5 }} {{ printf "%d" $value }}'
  - alert: T103
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ printf "%s" $labels }}'
  - alert: T104
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ printf "%T" $value }} {{ printf "%T" $labels }}'
  - alert: T105
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ 0x1F }} {{ 1e3 }} {{ ''a'' }} {{ true }} {{ nil }}'
  - alert: T106
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ 0x1F }} {{ 1e3 }} {{ ''a'' }} {{ true }}'
  - alert: T111
    expr: m{instance='a:9100'}
    annotations:
      out: plain {text} without
  - alert: T112
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ with $labels.job }}job {{ . }}{{ end }} and {{ with $labels.zzz }}never{{ end }}'
  - alert: T116
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ len "äöü" }} {{ printf "%5.1f|%-8s|%+d" 3.14159 "ab" 7 }}'
  - alert: T117
    expr: m{instance='a:9100'}
    annotations:
      out: '{{ first (query "m" | sortByLabel "instance") | label "instance" | toUpper }}'
