# Sends to Pages.java, at a path that comes from a template file.
alertmanager:
  receivers:
    - name: trial
      webhook_configs: [{url: 'http://10.200.0.1:26081/{{ template "path" . }}'}]
templates:
  path.tmpl: |
    {{ define "path" }}templated{{ end }}
tocsin:
  external_labels: {namespace: trial}
reloadInterval: 2s
