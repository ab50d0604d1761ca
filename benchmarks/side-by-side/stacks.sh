# shellcheck shell=bash disable=SC2154 # lib.sh sets work and pids
# Starts whole stacks that evaluate $work/rules.yml, after lib.sh. With HA=1, each is deployed as its manual recommends: three Tocsin members, with
# samples sent to one, against two stores with their rule engines and three Alertmanagers. PEERS selects among "prometheus victoria".
# $stacks describes them to the load generator, and $rulers holds the processes that read the rules.
stacks=()
rulers=()
stores=1 managers=1
[ -z "${HA:-}" ] || stores=2 managers=3
echo '{route: {receiver: none}, receivers: [{name: none}]}' >"$work/alertmanager.yml"

load() { # class, arguments
  "$(tools/java25)/bin/java" -Xmx256m -XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow -cp "benchmarks/target/classes:testing/jepsen/target/classes:app/server/target/lib/*" \
    "tocsin.benchmarks.steady.$1" "${@:2}"
}
addresses() { for _ in $(seq "$1"); do echo "127.0.0.1:$(free_port)"; done; }

start_managers() { # program, flags -> starts Tocsin or Alertmanager, and sets $web
  local mesh i cluster=(--cluster.listen-address=)
  mapfile -t web < <(addresses $managers)
  mapfile -t mesh < <(addresses $managers)
  for i in "${!web[@]}"; do
    [ $managers -eq 1 ] || cluster=("--cluster.listen-address=${mesh[i]}" "${mesh[@]/#/--cluster.peer=}")
    launch "http://${web[i]}" "$@" --config.file="$work/alertmanager.yml" --storage.path="$work/${#pids[@]}" --web.listen-address="${web[i]}" "${cluster[@]}"
  done
}

start_tocsin() {
  start_managers ./tocsin --rules="$work/rules.yml" --storage.samples.retention=32d
  rulers+=("${pids[@]}")
  stacks+=("Tocsin;${web[0]};${web[0]};${pids[*]}")
}

start_prometheus() {
  local first=${#pids[@]} servers each
  require prometheus prometheus-alertmanager
  start_managers prometheus-alertmanager
  echo "{rule_files: [rules.yml], alerting: {alertmanagers: [{static_configs: [{targets: [$(printf "'%s'," "${web[@]}")]}]}]}}" >"$work/prometheus.yml"
  mapfile -t servers < <(addresses $stores)
  for each in "${servers[@]}"; do
    launch "http://$each" prometheus --config.file="$work/prometheus.yml" --storage.tsdb.path="$work/${#pids[@]}" --storage.tsdb.retention.time=32d \
      --web.listen-address="$each" --web.enable-remote-write-receiver
    rulers+=("${pids[-1]}")
  done
  stacks+=("Prometheus;${servers[0]};${servers[*]};${pids[*]:first}")
}

start_victoria() {
  local first=${#pids[@]} servers each ruler
  require victoria-metrics vmalert prometheus-alertmanager
  start_managers prometheus-alertmanager
  mapfile -t servers < <(addresses $stores)
  for each in "${servers[@]}"; do
    ruler=$(addresses 1)
    launch "http://$each" victoria-metrics -storageDataPath="$work/${#pids[@]}" -retentionPeriod=32d -httpListenAddr="$each"
    launch "http://$ruler" vmalert -rule="$work/rules.yml" -datasource.url="http://$each" -remoteWrite.url="http://$each" \
      "${web[@]/#/-notifier.url=http://}" -httpListenAddr="$ruler"
    rulers+=("${pids[-1]}")
  done
  stacks+=("VictoriaMetrics;$ruler;${servers[*]};${pids[*]:first}")
}

start_stacks() {
  local peer
  require curl
  start_tocsin
  for peer in ${PEERS-prometheus victoria}; do "start_$peer"; done
}
