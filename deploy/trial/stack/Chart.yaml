apiVersion: v2
name: stack
description: Stands in for kube-prometheus-stack and the Prometheus Operator. It reads their values, and makes their Secret and pod.
version: 0.0.0
