# A user that the image does not know, in the root group, as OpenShift assigns it.
replicas: 1
podSecurityContext: {runAsUser: 1000710000, runAsGroup: 0}
priorityClassName: trial
podLabels: {team: sre}
dnsConfig: {options: [{name: ndots, value: "2"}]}
hostAliases: [{ip: 10.200.0.1, hostnames: [pager]}]
serviceAccount: {annotations: {note: trial}}
prometheusRules: {enabled: true}
alertmanagerConfigSelector: {}
