# Restores a backup into a new volume for the first member of the release `tocsin`. See docs/guides/backup.md.
# Replace the two words in capitals. Use the size, storage class, user and pull secrets of your members.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-tocsin-0
  labels: {app.kubernetes.io/name: tocsin, app.kubernetes.io/instance: tocsin}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 10Gi}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: tocsin-restore}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: restore
          image: IMAGE
          args: [restore, /backups/ARCHIVE, --storage.path=/data]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: backups, mountPath: /backups, readOnly: true}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data-tocsin-0}}
        - {name: backups, persistentVolumeClaim: {claimName: tocsin-backups}}
