# Values in the forms that other charts use.
fullnameOverride: Alert_Manager
service: {type: "", port: 9093, nodePort: "", loadBalancerSourceRanges: ""}
backup: false
minReadySeconds: ""
templates: {slack.tmpl: [a]}
