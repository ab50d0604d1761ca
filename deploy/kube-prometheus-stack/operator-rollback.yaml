# Values for kube-prometheus-stack, in place of operator.yaml: returns to Alertmanager on persistent volumes.
# Set the image. The volume's name is alertmanager-NAME-db, or that of your volumeClaimTemplate if it has one.
alertmanager:
  alertmanagerSpec:
    initContainers:
      - name: export
        image: registry.example/tocsin:VERSION
        args: [export, --storage.path=/alertmanager, --keep-newer]
        volumeMounts: [{name: alertmanager-kube-prometheus-stack-alertmanager-db, mountPath: /alertmanager, subPath: alertmanager-db}]
        securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
