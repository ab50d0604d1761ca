# Values for a new installation of the chart. See docs/guides/switch-kubernetes.md.

# The Secret that has your alertmanager.yml and its templates.
existingSecrets:
  alertmanager: {name: tocsin-routes, key: alertmanager.yml}

# Logs, the console and `explain` name a member after its pod, and not by a random ID.
extraEnv:
  - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
extraArgs: [--cluster.peer-name=$(POD_NAME)]
