{{- $backup := (include "tocsin.accepted" . | fromJson).backup }}
{{- if ($backup).enabled }}
{{- $name := include "tocsin.name" . }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ trunc 45 $name }}-backup
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | default "17 3 * * *" | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A pod that cannot start must fail its Job, or no later backup would run.
      activeDeadlineSeconds: 7200
      template:
        metadata:
          labels:
            {{- $labels := include "tocsin.strings" (.Values.podLabels | default dict) | fromYaml }}
            {{- include "tocsin.override" (list $labels (include "tocsin.backupSelector" . | fromYaml)) | nindent 12 }}
          {{- with $backup.podAnnotations }}
          annotations:
            {{- include "tocsin.strings" . | nindent 12 }}
          {{- end }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          {{- with include "tocsin.serviceAccountName" . }}
          serviceAccountName: {{ quote . }}
          {{- end }}
          {{- range $field := list "imagePullSecrets" "tolerations" }}
          {{- with get $.Values $field }}
          {{ $field }}: {{ toJson . }}
          {{- end }}
          {{- end }}
          {{- with .Values.nodeSelector }}
          nodeSelector:
            {{- include "tocsin.strings" . | nindent 12 }}
          {{- end }}
          securityContext:
            {{- include "tocsin.podSecurityContext" . | nindent 12 }}
          containers:
            - name: backup
              {{- include "tocsin.container" . | nindent 14 }}
              args:
                - backup
                - /backups
                - --keep={{ $backup.keep | default 7 | int }}
                - --alertmanager.url={{ include "tocsin.scheme" . }}://{{ $name }}-web.{{ .Release.Namespace }}.svc:9093{{ include "tocsin.prefix" . }}
                {{- if $backup.samples }}
                - --samples
                {{- else if eq (toString $backup.samples) "false" }}
                - --samples=false
                {{- end }}
                {{- if $backup.httpConfigSecret }}
                - --http.config.file=/etc/tocsin-client/http.yml
                {{- end }}
              resources:
                {{- toYaml ($backup.resources | default dict) | nindent 16 }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                {{- if $backup.httpConfigSecret }}
                - {name: client, mountPath: /etc/tocsin-client, readOnly: true}
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: {{ $backup.existingClaim | default (print $name "-backups") | quote }}}
            {{- with $backup.httpConfigSecret }}
            - name: client
              secret: {secretName: {{ quote . }}}
            {{- end }}
{{- if not $backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backups
  labels:
    {{- include "tocsin.backupSelector" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $backup.className }}
  storageClassName: {{ eq . "-" | ternary "" . | quote }}
  {{- end }}
  resources: {requests: {storage: {{ $backup.size | default "10Gi" }}}}
{{- end }}
{{- end }}
