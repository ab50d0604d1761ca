{{- $name := printf "alertmanager-%s-alertmanager" .Release.Name }}
{{- $spec := .Values.alertmanager.alertmanagerSpec }}
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData: {{ merge (dict "alertmanager.yaml" (toYaml .Values.alertmanager.config)) .Values.alertmanager.templateFiles | toJson }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: operated}
spec:
  replicas: {{ $spec.replicas }}
  selector: {matchLabels: {app: operated}}
  template:
    metadata: {labels: {app: operated}}
    spec:
      terminationGracePeriodSeconds: 120
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 2000, fsGroup: 2000, seccompProfile: {type: RuntimeDefault}}
      initContainers: {{ $spec.initContainers | default list | toJson }}
      containers:
        - name: alertmanager
          image: "{{ $spec.image.repository }}:{{ $spec.image.tag }}"
          imagePullPolicy: Never
          args:
            - --config.file=/etc/alertmanager/config/alertmanager.yaml
            - --storage.path=/alertmanager
            - --data.retention=120h
            - --cluster.listen-address=
            - --web.listen-address=:9093
            - --web.route-prefix=/
            - --cluster.peer=operated-0.alertmanager-operated:9094
            - --cluster.peer-name=operated-0
            - --cluster.reconnect-timeout=5m
            {{- range $spec.additionalArgs }}
            - --{{ .name }}{{ with .value }}={{ . }}{{ end }}
            {{- end }}
          livenessProbe: {httpGet: {path: /-/healthy, port: 9093}, timeoutSeconds: 3, failureThreshold: 10}
          readinessProbe: {httpGet: {path: /-/ready, port: 9093}, initialDelaySeconds: 3, timeoutSeconds: 3, periodSeconds: 5, failureThreshold: 10}
          resources: {{ $spec.resources | default dict | toJson }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: config, mountPath: /etc/alertmanager/config}
            - {name: {{ $name }}-db, mountPath: /alertmanager, subPath: alertmanager-db}
      volumes: [{name: config, secret: {secretName: {{ $name }}}}]
  volumeClaimTemplates:
    - metadata: {name: {{ $name }}-db}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
