# Applied after the tutorial. The bank tries to receive, inhibit and query what belongs to the shop.
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {name: greedy, namespace: bank}
spec:
  route:
    receiver: copy
    groupWait: 1s
    matchers: [{name: namespace, value: shop}]
  inhibitRules:
    - sourceMatch: [{name: alertname, value: BankDown}]
      targetMatch: [{name: severity, value: page}]
  receivers:
    - name: copy
      webhookConfigs: [{url: "http://10.200.0.1:26081/greedy"}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: greedy, namespace: bank}
spec:
  groups:
    - name: greedy
      interval: 5s
      rules:
        - {alert: ReadsTheShop, expr: 'queue_length{namespace="shop"} == 500'}
        - {alert: ReadsOneQueue, expr: 'count(queue_length) == 1'}
---
# The server rejects this one, and must not quote the Secret.
apiVersion: v1
kind: Secret
metadata: {name: mistyped, namespace: shop}
stringData: {url: "htp://example.org/trial-secret-0"}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {name: broken, namespace: shop}
spec:
  route: {receiver: chat}
  receivers:
    - name: chat
      slackConfigs: [{apiURL: {name: mistyped, key: url}}]
