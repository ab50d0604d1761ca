# shellcheck shell=bash disable=SC2154 # `run` sets the shared variables
# The scenarios `operator` and `stack` of `run`: the values of docs/tutorials/kube-prometheus-stack.md, on the stand-in chart.
# They cover the stack's default routes, inhibitions and template path, the export for the way back, and the import of silences.
# The duplicate selector is not covered; it works with Helm 4 and a stand-in resource.
# The stand-in follows the `Alertmanager` resource, its Secret and Grafana's data source in the stack's 80.13.3, and the default
# routes, alerts, dashboard and `alertingEndpoints` in earlier versions. The pod's arguments, probes and volumes, the check of
# `version`, and when the configuration is parsed are from the Operator's code.
stack_values=$here/../kube-prometheus-stack

deploy_stack() { inside helm upgrade --install kube-prometheus-stack "$here/stack" --namespace trial "$@" >/dev/null; }
remove_stack() { inside helm uninstall kube-prometheus-stack --namespace trial --wait >/dev/null; }
status_of() { call "$1" "$2" -o /dev/null -w '%{http_code}' --max-time 3; }

# What the stack's alerts and dashboard read from a member, with or without a cluster.
missing_metrics() { # pod
  local name
  call "$(address_of "$1")" /metrics >"$work/metrics"
  for name in process_start_time_seconds alertmanager_{alerts,alerts_{received,invalid}_total,config_{hash,last_reload_successful}} \
    alertmanager_{notifications{,_failed}_total,notification_latency_seconds_{bucket,sum,count}}; do
    grep -q "^${name}[ {]" "$work/metrics" || echo "$name"
  done
}

routes_as_the_stack() { # pod
  send_alert "$1" Watchdog '"severity": "none"'
  send_alert "$1" InfoInhibitor '"namespace": "idle", "severity": "none"'
  send_alert "$1" InfoInhibitor '"namespace": "bank", "severity": "none"'
  send_alert "$1" Throttled '"namespace": "bank", "severity": "info"'
  send_alert "$1" Down '"namespace": "shop", "severity": "critical"'
  send_alert "$1" Down '"namespace": "shop", "severity": "warning"'
  send_alert "$1" Down '"namespace": "blog", "severity": "warning"'
  send_alert "$1" Down '"namespace": "blog", "severity": "info"'
  expect_pages "the stack's routes, inhibitions and templates apply" "/stack firing Down shop" "/stack firing Down blog"
  eventually "its alerts and dashboard have their metrics" "" missing_metrics "$1"
}

operator() {
  echo "== the Operator's pod, with a CPU limit of 100m"
  local began address
  deploy_stack --values "$stack_values/operator.yaml" --set alertmanager.alertmanagerSpec.resources.limits.cpu=100m
  eventually "the container runs" Running kube get pod operated-0 -o 'jsonpath={.status.phase}'
  began=$SECONDS address=$(address_of operated-0)
  eventually "it is alive before the probe gives up" 200 status_of "$address" /-/healthy
  echo "alive after $((SECONDS - began)) s"
  eventually "it is not ready yet" 503 status_of "$address" /-/ready
  kube wait --for=condition=Ready pod/operated-0 --timeout=400s
  echo "ready after $((SECONDS - began)) s"
  add_silence operated-0
  routes_as_the_stack operated-0
  eventually "it was never restarted" 0 kube get pod operated-0 -o 'jsonpath={..restartCount}'

  sed "s|image: .*|image: $image|" "$stack_values/operator-rollback.yaml" >"$work/rollback.yaml"
  deploy_stack --values "$work/rollback.yaml"
  eventually "the way back exports the silence" kept eval 'grep -saoh kept "$data"/data/*/alertmanager-db/silences'
  remove_stack
}

stack() {
  echo "== the chart beside the stack"
  deploy_stack --values "$stack_values/beside-stack.yaml"
  install_chart --values "$stack_values/beside.yaml" --set replicas=2
  eventually "each member counts all" 2.0 metric tocsin-1 alertmanager_cluster_members
  routes_as_the_stack tocsin-0
  eventually "no peer has failed" 0.0 metric tocsin-1 alertmanager_cluster_failed_peers
  eventually "members have one configuration hash" "$(metric tocsin-0 alertmanager_config_hash)" metric tocsin-1 alertmanager_config_hash
  add_silence tocsin-0
  in_member amtool --alertmanager.url=http://localhost:9093 silence query -o json | sed -E 's/"id": ?"[0-9a-f]{8}/"id": "00000000/' >"$work/silences.json"
  kube exec -i tocsin-0 -c tocsin -- amtool --alertmanager.url=http://localhost:9093 silence import <"$work/silences.json"
  eventually "a silence with an unknown ID is imported" 2 silences tocsin-1
  remove_stack
}
