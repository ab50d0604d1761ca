# Resolves to every member, for peer discovery and scraping.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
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
  name: {{ .Release.Name }}-web
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "tocsin.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 9093, targetPort: http}
