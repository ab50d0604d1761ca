{{- if (.Values.networkPolicy).enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tocsin.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9093}, {port: 9094}]
      from:
        - podSelector:
            matchLabels:
              {{- include "tocsin.selector" . | nindent 14 }}
    - ports: [{port: 9093}]
      {{- with .Values.networkPolicy.from }}
      from:
        {{- toYaml . | nindent 8 }}
        {{- if ((include "tocsin.accepted" $ | fromJson).backup).enabled }}
        - podSelector:
            matchLabels:
              {{- include "tocsin.backupSelector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
{{- end }}
