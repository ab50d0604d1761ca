{{- if (.Values.ingress).enabled }}
{{- $url := urlParse .Values.externalUrl }}
{{- $host := .Values.ingress.host | default $url.hostname | required "ingress.enabled needs ingress.host or externalUrl" }}
{{- include "tocsin.requireLogin" (list . "ingress.enabled") }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations:
    {{- include "tocsin.strings" . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tlsSecretName }}
  tls:
    - hosts: [{{ $host | quote }}]
      secretName: {{ . | quote }}
  {{- end }}
  rules:
    - host: {{ $host | quote }}
      http:
        paths:
          - path: {{ $url.path | trimSuffix "/" | default (and .Values.routePrefix (include "tocsin.prefix" .)) | default "/" | quote }}
            pathType: Prefix
            backend:
              service: {name: {{ include "tocsin.name" . }}-web, port: {name: http}}
{{- end }}
