apiVersion: v2
name: tocsin
description: A gossip-clustered, highly available alert manager and PromQL rule engine
type: application
version: 0.10.0
appVersion: 0.10.0
keywords: [alerting, alertmanager, prometheus, promql]
