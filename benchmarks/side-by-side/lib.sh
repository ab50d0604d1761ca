# shellcheck shell=bash
# Shared by the side-by-side benchmarks. $work is a temporary directory, $pid the current process, and $pids those from `launch`.
work=$(mktemp -d)
pid=
pids=()
stop() { # [signal] -> ends the current process, if any
  if [ -n "$pid" ]; then
    kill "${1:--TERM}" "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  fi
  pid=
}
stop_all() {
  for pid in "${pids[@]}"; do stop -KILL; done
  pids=()
}
trap 'stop -KILL; stop_all; rm -rf "$work"' EXIT
require() { # programs
  local tool
  for tool in "$@"; do
    command -v "$tool" >/dev/null || { echo "$tool is not installed" >&2; exit 1; }
  done
}
free_port() {
  local port
  while port=$((20000 + RANDOM % 12000)); (echo >"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do :; done
  echo "$port"
}
until_ready() { # url log [polling interval] -> waits, or prints the log if the process exits
  until curl -fs -o /dev/null "$1"; do
    kill -0 "$pid" 2>/dev/null || { cat "$2"; exit 1; }
    sleep "${3:-0.1}"
  done
}
launch() { # base URL, command -> starts a server and waits until it is ready
  local log=$work/${#pids[@]}.log
  "${@:2}" >"$log" 2>&1 &
  pid=$!
  pids+=("$pid")
  until_ready "$1/-/ready" "$log"
  pid=
}
resident() { awk '/VmRSS/ {printf "%.0f", $2 / 1024}' "/proc/$1/status"; }
cpu_seconds() { # pids
  local each
  for each in "$@"; do cat "/proc/$each/stat"; done | awk '{ticks += $14 + $15} END {print ticks / 100}'
}
