# shellcheck shell=bash disable=SC2154 # `run` sets the shared variables
# The scenarios `values`, `mistakes` and `backups` of `run`.
image=tocsin:$("$here/../../tools/version")

address_of() { kube get pod "$1" -o 'jsonpath={.status.podIP}'; }
metric() { call "$(address_of "$1")" /metrics | sed -n "s/^$2 //p"; }
silences() { call "$(address_of "$1")" /api/v2/silences | grep -o '"comment":"kept"' | wc -l; }

send_alert() { # pod, name, further labels
  post_json "$(address_of "$1")" /api/v2/alerts '[{"endsAt": "'"$(date -u -d '1 hour' +%FT%TZ)"'", "labels": {"alertname": "'"$2"'", '"$3"'}}]'
}

add_silence() { # pod
  post_json "$(address_of "$1")" /api/v2/silences '{"matchers": [{"name": "alertname", "value": "Silenced", "isRegex": false}],
    "startsAt": "'"$(date -u +%FT%TZ)"'", "endsAt": "'"$(date -u -d '1 hour' +%FT%TZ)"'", "createdBy": "trial", "comment": "kept"}'
}

renaming() { deploy tocsin --reuse-values --set fullnameOverride=other && inside helm get notes tocsin --namespace trial | grep -o 'Set fullnameOverride=.*'; }

values() {
  echo "== another name, emptyDir, a NodePort and a template"
  deploy tocsin --values "$here/paging.yaml" \
    --set replicas=2,fullnameOverride=pager,storage.emptyDir.sizeLimit=1Gi,minReadySeconds=10,service.type=NodePort,service.nodePort=30903
  kube rollout status statefulset/pager --timeout=240s | tail -n 1
  eventually "the members find each other" 2.0 metric pager-0 alertmanager_cluster_members
  eventually "there is no claim" "" kube get persistentvolumeclaim -o name
  eventually "the node's port answers" OK inside curl -s --max-time 10 --noproxy '*' http://10.200.0.1:30903/-/ready
  add_silence pager-0
  send_alert pager-0 Before '"namespace": "shop"'
  expect_pages "a notification uses the template" "/templated firing Before shop"
  kube rollout restart statefulset/pager
  kube rollout status statefulset/pager --timeout=300s | tail -n 1
  eventually "a rollout keeps the silence" 1 silences pager-0
  send_alert pager-0 After '"namespace": "shop"'
  expect_pages "it repeats no page" "/templated firing After shop"
  eventually "an upgrade cannot rename the members" "Set fullnameOverride=pager" renaming
  eventually "they keep their name" statefulset.apps/pager kube get statefulset -o name
}

mistakes() {
  echo "== a misspelt receiver"
  # The default group_wait. After all pods were replaced, cached DNS answers keep members apart for up to that long.
  local valid=(--values "$here/paging.yaml" --set 'replicas=2,alertmanager.route.group_wait=30s')
  install_chart "${valid[@]}"
  deploy tocsin "${valid[@]}" --set alertmanager.route.receiver=typo,replicas=0
  eventually "all pods are gone" "" kube get pods -o name
  deploy tocsin "${valid[@]}" --set alertmanager.route.receiver=typo
  settled
  expect_pages "restarted members report the mistake once" "/templated firing TocsinConfigInvalid trial"
  eventually "so does the metric" 0.0 metric tocsin-0 alertmanager_config_last_reload_successful
  send_alert tocsin-1 Down '"namespace": "shop"'
  expect_pages "they page with the last valid configuration" "/templated firing Down shop"
  eventually "no container has exited" "0 0" kube get pods -o 'jsonpath={..restartCount}'
  deploy tocsin "${valid[@]}"
  # A change of the pod makes the kubelet update its files now.
  kube annotate pod --all corrected=true
  eventually "the correction applies" 1.0 metric tocsin-0 alertmanager_config_last_reload_successful
  sleep 60
  expect_pages "the alert resolves" "/templated resolved TocsinConfigInvalid trial"
}

has_backed_up() { kube get cronjob tocsin-backup -o 'jsonpath={.status.lastSuccessfulTime}' | grep -c Z; }

# As in docs/guides/backup.md and deploy/README.md.
backups() {
  echo "== backup, restore and a larger volume"
  local archive volume volumes
  install_chart --set replicas=2
  add_silence tocsin-0
  deploy tocsin --set 'replicas=2,backup.enabled=true,backup.samples=true,backup.keep=1,backup.schedule=* * * * *'
  sleep 30
  eventually "a backup runs on schedule" 1 has_backed_up
  deploy tocsin --set replicas=0
  kube wait --for=delete pod --all --timeout=120s

  sed "s|IMAGE|$image|" "$here/../kubernetes/archives.yaml" | kube apply -f -
  kube wait --for=condition=Ready pod/tocsin-archives --timeout=120s
  archive=$(kube exec tocsin-archives -- sh -c 'printf "%s\n" *.zip' | tail -n 1)
  kube exec tocsin-archives -- dd "if=$archive" status=none >"$work/copy.zip"
  kube exec -i tocsin-archives -- dd of=copy.zip status=none <"$work/copy.zip"
  kube delete pod tocsin-archives

  volumes=$(kube get persistentvolumeclaim data-tocsin-{0,1} -o 'jsonpath={..volumeName}')
  kube delete persistentvolumeclaim -l app.kubernetes.io/name=tocsin,app.kubernetes.io/instance=tocsin
  for volume in $volumes; do recycle "$volume"; done
  sed "s|IMAGE|$image|; s|ARCHIVE|copy.zip|" "$here/../kubernetes/restore.yaml" | kube apply -f -
  kube wait --for=condition=Complete job/tocsin-restore --timeout=120s
  kube logs job/tocsin-restore
  kube delete job tocsin-restore
  install_chart --set replicas=1
  install_chart --set replicas=2
  eventually "the restored silence reaches another member" 1 silences tocsin-1

  for volume in data-tocsin-{0,1}; do
    kube patch persistentvolumeclaim "$volume" --patch '{"spec": {"resources": {"requests": {"storage": "20Gi"}}}}'
    # Local volumes have no driver that would do this.
    kube patch persistentvolumeclaim "$volume" --subresource=status --patch '{"status": {"capacity": {"storage": "20Gi"}}}'
  done
  kube delete statefulset tocsin --cascade=orphan
  install_chart --set replicas=2,storage.size=20Gi
  eventually "retention follows the larger volume" 1 eval "kube get pod tocsin-0 -o 'jsonpath={..args}' | grep -c retention-size=12884901888"
  eventually "the mesh keeps its secret" 1 secret_flags tocsin
  eventually "the members keep their data" 1 silences tocsin-0
}
