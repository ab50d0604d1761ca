{{- $service := (include "tocsin.accepted" . | fromJson).service | default dict -}}
{{- if eq (toString $service.type) "LoadBalancer" }}{{ include "tocsin.requireLogin" (list . "service.type: LoadBalancer") }}{{ end -}}
# Resolves to every member, for peer discovery and scraping.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
    app.kubernetes.io/component: members
spec:
  clusterIP: None
  # Members must find one another before any of them is ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "tocsin.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 9093, targetPort: http}
    - {name: mesh-tcp, port: 9094, targetPort: mesh-tcp, protocol: TCP}
---
# Balances over the ready members: alerts, remote write, OTLP, queries and the console.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tocsin.name" . }}-web
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
    {{- with omit ($service.labels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/version" "app.kubernetes.io/managed-by" }}
    {{- include "tocsin.strings" . | nindent 4 }}
    {{- end }}
  {{- with $service.annotations }}
  annotations:
    {{- include "tocsin.strings" . | nindent 4 }}
  {{- end }}
spec:
  {{- if has $service.type (list "NodePort" "LoadBalancer") }}
  type: {{ $service.type }}
  {{- end }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    {{- include "tocsin.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 9093, targetPort: http{{ with $service.nodePort }}, nodePort: {{ int . }}{{ end }}}
