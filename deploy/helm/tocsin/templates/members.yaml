{{- $accepted := include "tocsin.accepted" . | fromJson }}
{{- $meshSecret := include "tocsin.meshSecret" . }}
{{- $syncs := include "tocsin.syncs" . }}
{{- /* The kubelet has no credentials, so with a web configuration it probes a separate port. */}}
{{- $secured := not (empty (include "tocsin.secured" .)) }}
{{- $probePort := ternary "probes" "http" $secured }}
{{- $prefix := ternary "" (include "tocsin.prefix" .) $secured }}
{{- $emptyDir := include "tocsin.emptyDir" . }}
{{- /* Also here, because `helm template` does not print the notes. */}}
{{- include "tocsin.groupingWarning" . }}
{{- include "tocsin.valueWarnings" . }}
{{- include "tocsin.advisories" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "tocsin.name" . }}
  replicas: {{ .Values.replicas }}
  {{- if hasKey $accepted "minReadySeconds" }}
  minReadySeconds: {{ int $accepted.minReadySeconds }}
  {{- else if $emptyDir }}
  # A new pod must copy the state before the next one loses it.
  minReadySeconds: 30
  {{- end }}
  # Members need no quorum, so they can start in any order.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "tocsin.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tocsin.podLabels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- include "tocsin.strings" . | nindent 8 }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ hasKey .Values "terminationGracePeriodSeconds" | ternary .Values.terminationGracePeriodSeconds 60 | int }}
      automountServiceAccountToken: false
      {{- with include "tocsin.serviceAccountName" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- include "tocsin.podSecurityContext" . | nindent 8 }}
      affinity:
        {{- include "tocsin.affinity" . | nindent 8 }}
      {{- if .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- include "tocsin.topologySpreadConstraints" . | nindent 8 }}
      {{- end }}
      {{- range $field := list "priorityClassName" "runtimeClassName" "schedulerName" "dnsPolicy" "dnsConfig" "hostAliases" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- include "tocsin.strings" . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.extraInitContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: tocsin
          {{- include "tocsin.container" . | nindent 10 }}
          args:
            {{- include "tocsin.args" . | nindent 12 }}
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # The default of problems.labels, so that routes by namespace take Tocsin's alarms.
            - name: TOCSIN_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            {{- with .Values.javaOptions }}
            - name: TOCSIN_JAVA_OPTS
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: http, containerPort: 9093}
            - {name: mesh-tcp, containerPort: 9094, protocol: TCP}
            {{- if $secured }}
            - {name: probes, containerPort: 9095}
            {{- end }}
          {{- with .Values.preStopSeconds }}
          # The Service still routes here for a few seconds, and not every client retries.
          lifecycle: {preStop: {sleep: {seconds: {{ . }}}}}
          {{- end }}
          # A large data directory or a small CPU limit can keep the ports closed for minutes.
          startupProbe: {httpGet: {path: {{ $prefix }}/-/healthy, port: {{ $probePort }}}, periodSeconds: 2, failureThreshold: 900}
          {{- /* /-/ready fails on a full disk, with which a member still pages. Equal disks fill together. */}}
          readinessProbe: {httpGet: {path: {{ $prefix }}/-/healthy, port: {{ $probePort }}, httpHeaders: [{name: X-Tocsin-Probe, value: started}]}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: {{ $prefix }}/-/healthy, port: {{ $probePort }}}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/tocsin}
            - {name: rules, mountPath: /etc/tocsin-rules}
            {{- if include "tocsin.syncsRoutes" . }}
            - {name: kubernetes-routes, mountPath: /run/kubernetes-routes}
            {{- end }}
            {{- if $meshSecret }}
            - {name: cluster, mountPath: /etc/tocsin-cluster, readOnly: true}
            {{- end }}
            {{- if .Values.cluster.additionalSecretName }}
            - {name: cluster-additional, mountPath: /etc/tocsin-cluster-additional, readOnly: true}
            {{- end }}
            {{- range $file, $secret := .Values.existingSecrets }}
            {{- if $secret.name }}
            - {name: existing-{{ $file }}, mountPath: /etc/tocsin-secrets/{{ $file }}, readOnly: true}
            {{- end }}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- if $syncs }}
        {{- include "tocsin.ruleSyncContainer" . | nindent 8 }}
        {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- with $emptyDir }}
        - name: data
          emptyDir: {{ . }}
        {{- end }}
        - name: config
          secret: {secretName: {{ include "tocsin.name" . }}-config}
        # Mounted whole, so that adding a file restarts no pod.
        - name: rules
          configMap: {name: {{ include "tocsin.name" . }}-rules}
        {{- if $meshSecret }}
        - name: cluster
          secret: {secretName: {{ $meshSecret }}}
        {{- end }}
        {{- with .Values.cluster.additionalSecretName }}
        - name: cluster-additional
          secret: {secretName: {{ . }}}
        {{- end }}
        {{- range $file, $secret := .Values.existingSecrets }}
        {{- if $secret.name }}
        - name: existing-{{ $file }}
          secret: {secretName: {{ $secret.name }}}
        {{- end }}
        {{- end }}
        {{- if $syncs }}
        {{- include "tocsin.ruleSyncVolume" . | nindent 8 }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if not $emptyDir }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ eq . "-" | ternary "" . | quote }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.storage.size }}}}
  {{- end }}
