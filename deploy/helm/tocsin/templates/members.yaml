{{- $accepted := include "tocsin.accepted" . | fromJson }}
{{- $flags := join " " .Values.extraArgs }}
{{- $meshSecret := include "tocsin.meshSecret" . }}
{{- $syncs := include "tocsin.syncs" . }}
{{- $webConfig := or .Values.webConfig ((.Values.existingSecrets).web).name }}
{{- /* The kubelet has no credentials, so with a web configuration it probes a separate port. */}}
{{- $secured := or (not (empty $webConfig)) (contains "--web.config.file" $flags) }}
{{- $probePort := ternary "probes" "http" $secured }}
{{- $prefix := ternary "" (include "tocsin.prefix" .) $secured }}
{{- $emptyDir := include "tocsin.emptyDir" . }}
{{- /* Also here, because `helm template` does not print the notes. */}}
{{- include "tocsin.groupingWarning" . }}
{{- include "tocsin.valueWarnings" . }}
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
            - --config.file={{ include "tocsin.file" (list . "alertmanager") }}
            - --tocsin.config={{ include "tocsin.file" (list . "tocsin") }}
            {{- if ((.Values.existingSecrets).tocsin).name }}
            - --rules=/etc/tocsin-rules/*
            {{- end }}
            {{- if and $syncs (include "tocsin.syncsRuleFiles" .) }}
            - --rules=/data/kubernetes-rules/*.yml
            {{- else if include "tocsin.syncsRules" . }}
            - --kubernetes.directory=/data/kubernetes-rules
            {{- end }}
            {{- if include "tocsin.syncsRoutes" . }}
            - --kubernetes.directory=/run/kubernetes-routes
            {{- end }}
            - --config.auto-reload-interval={{ .Values.reloadInterval }}
            {{- if not (or (eq (toString $accepted.keepLastValidConfig) "false") (include "tocsin.imageBefore050" .) (contains "config.keep-last-valid" $flags)) }}
            - --config.keep-last-valid
            {{- end }}
            - --storage.path=/data
            {{- range include "tocsin.retentionArgs" . | fromJsonArray }}
            - {{ . }}
            {{- end }}
            - --cluster.advertise-address=[$(POD_IP)]:9094
            # The headless Service, which members resolve periodically.
            - --cluster.peer={{ include "tocsin.name" . }}:9094
            - --cluster.label={{ .Release.Namespace }}/{{ include "tocsin.name" . }}
            {{- if and $emptyDir (not (contains "--cluster.reconnect-timeout" $flags)) }}
            # A lost pod returns as a new member.
            - --cluster.reconnect-timeout=5m
            {{- end }}
            {{- if $meshSecret }}
            - --cluster.secret-file=/etc/tocsin-cluster/secret
            {{- end }}
            {{- if .Values.cluster.additionalSecretName }}
            - --cluster.additional-secret-file=/etc/tocsin-cluster-additional/secret
            {{- end }}
            {{- if $webConfig }}
            - --web.config.file={{ include "tocsin.file" (list . "web") }}
            {{- end }}
            {{- if $secured }}
            - --web.probe-listen-address=:9095
            {{- end }}
            {{- if and (.Values.otlp).enabled (not (contains "web.enable-otlp-receiver" $flags)) }}
            - --web.enable-otlp-receiver
            {{- end }}
            {{- with include "tocsin.externalUrl" . }}
            - --web.external-url={{ . }}
            {{- end }}
            {{- with .Values.routePrefix }}
            - --web.route-prefix={{ . }}
            {{- end }}
            {{- with .Values.extraArgs }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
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
