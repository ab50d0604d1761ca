# A new installation without Helm. Set your image, and run: kubectl apply -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [tocsin.yaml]
images:
  - {name: tocsin, newName: registry.example/tocsin}
patches:
  - target: {kind: StatefulSet}
    patch: |
      # Each member has the name of its pod.
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --cluster.peer-name=$(POD_NAME)}
