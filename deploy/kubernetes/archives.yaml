# A pod for listing and copying the backups of the release `tocsin`. See docs/guides/backup.md.
# Replace the word in capitals. It ends after an hour, because it can keep a backup from mounting the volume.
apiVersion: v1
kind: Pod
metadata: {name: tocsin-archives}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: archives
      image: IMAGE
      command: [sleep, "3600"]
      workingDir: /backups
      securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 256Mi}}
      volumeMounts: [{name: backups, mountPath: /backups}]
  volumes:
    - {name: backups, persistentVolumeClaim: {claimName: tocsin-backups}}
