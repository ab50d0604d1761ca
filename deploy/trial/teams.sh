# shellcheck shell=bash disable=SC2154 # `run` sets the shared variables
# The scenario `teams` of `run`: follows the tutorial, then checks every page of its two teams.
data=${TOCSIN_TRIAL:-/var/lib/tocsin-trial}
sink=10.200.0.1:26081

# Saves the page's files, runs its commands in one shell, and expects its output.
follow_tutorial() {
  local line
  mkdir -p "$work/tutorial/manifests"
  awk -v to="$work/tutorial/" '
    /^```/ { language = substr($0, 4); file = language == "sh" ? "script" : language == "text" ? "expected" : ""; next }
    language == "yaml" && !file { file = $2 }
    file { print > (to file) }' "$here/../../docs/tutorials/kubernetes-teams.md"
  (cd "$work/tutorial" && CHART=$here/../helm/tocsin IMAGE=tocsin PATH=$here/../..:$PATH no_proxy='*' \
    inside timeout 600 bash -ec 'trap "kill \$(jobs -p)" EXIT; . ./script' >output 2>&1) || { cat "$work/tutorial/output"; return 1; }
  while read -r line; do
    eventually "the tutorial prints: $line" 1 grep -cF -m 1 "$line" "$work/tutorial/output"
  done <"$work/tutorial/expected"
}

call() { inside curl -sf --max-time 10 --noproxy '*' "http://$1:9093$2" "${@:3}"; }
pod_address() { inside kubectl -n monitoring get pod "$1" -o 'jsonpath={.status.podIP}'; }
post_json() { call "$1" "$2" -o /dev/null -H 'Content-Type: application/json' -d "$3"; }

fire() { # pod, name, namespace, severity
  post_json "$(pod_address "$1")" /api/v2/alerts '[{"endsAt": "'"$(date -u -d '1 hour' +%FT%TZ)"'",
    "labels": {"alertname": "'"$2"'", "namespace": "'"$3"'", "severity": "'"$4"'"}}]'
}

# Keeps the tutorial's alerts firing.
refresh_queues() {
  local queue
  for queue in shop=500 bank=200; do
    post_json "$(pod_address tocsin-0)" /api/v1/otlp/v1/metrics '{"resourceMetrics": [{"scopeMetrics": [{"metrics": [{"name": "queue_length",
      "gauge": {"dataPoints": [{"attributes": [{"key": "namespace", "value": {"stringValue": "'"${queue%=*}"'"}}],
      "timeUnixNano": "'"$(date +%s)"'000000000", "asDouble": '"${queue#*=}"'}]}}]}]}]}'
  done
}

set_url() { # namespace, Secret, path
  inside kubectl -n "$1" create secret generic "$2" "--from-literal=url=http://$sink/$3" --dry-run=client -o yaml | inside kubectl apply -f -
}

routes_of_members() { echo "$data"/kubelet/pods/*/volumes/kubernetes.io~empty-dir/kubernetes-routes; }
members_using() { for folder in $(routes_of_members); do grep -rlF "$1" "$folder/last-valid"; done | wc -l; }
route_file_systems() { routes_of_members | xargs stat -f -c %T | sort -u; }
files_with_secrets() { grep -rlF trial-secret "$data/data" "$data/log/pods" | xargs; }
events_on() { inside kubectl -n "$1" get events --field-selector "involvedObject.name=$2,reason=InvalidConfiguration,type=Warning" -o 'jsonpath={range .items[*]}{.message}{"\n"}{end}'; }
count_events() { events_on "$1" "$2" | grep -c "$3"; }
rejected() { call "$(pod_address "$1")" /metrics | grep '^tocsin_team_documents_rejected.* [1-9]' | xargs; }
restarts() { inside kubectl -n monitoring get pods -o 'jsonpath={..restartCount}'; }
tutorial_pages() { call "$(pod_address tocsin-0)" /api/tocsin/v1/inbox | grep -o '"groupKey"' | wc -l; }
pages() { sort "$work/pages"; }

expect_pages() { # description, new lines...
  printf '%s\n' "${@:2}" >>"$work/expected-pages"
  eventually "$1" "$(sort "$work/expected-pages")" pages
}

teams() {
  echo "== two teams"
  follow_tutorial
  refresh_queues
  set_url shop pager trial-secret-1
  set_url bank chat bank
  eventually "all members use a new Secret" 3 members_using trial-secret-1
  eventually "creating the missing Secret repairs its object" 3 members_using "$sink/bank"

  inside kubectl apply -f "$here/teams.yaml"
  eventually "a broken object holds up no other" 3 members_using "$sink/greedy"
  eventually "it has an event that names the field" 1 count_events shop broken 'slackConfigs\[0\].apiURL'
  eventually "it is in the metric" 'tocsin_team_documents_rejected{scope=shop} 1.0' rejected tocsin-2
  expect_pages "a rule reads only its own namespace" "/bank firing ReadsOneQueue bank"
  fire tocsin-0 BankDown bank warning
  fire tocsin-0 Inhibited bank page
  fire tocsin-0 ShopDown shop page
  expect_pages "a namespace neither receives nor inhibits another's alerts" "/bank firing BankDown bank" "/trial-secret-1 firing ShopDown shop"

  refresh_queues
  set_url shop pager trial-secret-2
  eventually "all members use a rotated Secret" 3 members_using trial-secret-2
  fire tocsin-2 AfterRotation shop page
  expect_pages "pages go to the rotated URL" "/trial-secret-2 firing AfterRotation shop"
  eventually "no container has restarted" "0 0 0 0 0 0" restarts

  refresh_queues
  sed 's/name: chat, key/name: typo, key/' "$work/tutorial/manifests/bank-broken.yaml" | inside kubectl apply -f -
  eventually "another mistake gets another event" 1 count_events bank team typo
  fire tocsin-1 DuringKill shop page
  inside kubectl -n monitoring delete pod tocsin-1 --grace-period=0 --force 2>/dev/null
  expect_pages "a killed member loses no page" "/trial-secret-2 firing DuringKill shop"
  inside kubectl -n monitoring rollout status statefulset/tocsin --timeout=240s | tail -n 1
  eventually "its replacement has the last valid version of a broken object" 3 members_using "$sink/bank"
  fire tocsin-1 AfterKill bank warning
  expect_pages "it routes as the others do" "/bank firing AfterKill bank"

  # Time for a duplicate to arrive.
  sleep 30
  eventually "there were no other pages" "$(sort "$work/expected-pages")" pages
  eventually "the tutorial's two pages were sent once" 2 tutorial_pages
  eventually "all members together made one event" 1 count_events shop broken .
  eventually "the event does not quote the Secret" 0 count_events shop broken trial-secret
  eventually "routes are kept in memory" tmpfs route_file_systems
  eventually "no Secret is in a log or on a data volume" "" files_with_secrets
  inside helm uninstall tocsin --namespace monitoring --wait
}
