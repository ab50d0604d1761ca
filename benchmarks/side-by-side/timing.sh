# shellcheck shell=bash disable=SC2154 # the script sets process
# CPU milliseconds of commands and requests. $process has the process ID of each server's address.
# A command's figure is the least of five runs. A request's is the mean of 20 after five others, without JIT compilation.
row() { awk -v name="$1" -v ours="$2" -v theirs="${3:-0}" \
  'BEGIN {printf "%-48s %8.1f %s\n", name, ours, theirs ? sprintf("%8.1f %6.1fx", theirs, ours / theirs) : ""}'; }

command_ms() { # command
  local TIMEFORMAT='%3U %3S'
  "$@" >/dev/null 2>errors || { cat errors >&2; kill $$; exit 1; }
  for _ in 1 2 3 4 5; do { time "$@" >/dev/null 2>&1; } 2>&1; done | awk '{print ($1 + $2) * 1000}' | sort -n | head -n 1
}

nanoseconds() { # pid
  local task
  for task in "/proc/$1"/task/*; do
    { read -r name <"$task/comm" && read -r spent _ <"$task/schedstat"; } 2>/dev/null && [[ $name != *CompilerThre* ]] && echo "$spent"
  done | awk '{sum += $1} END {printf "%.0f", sum}'
}
request_ms() { # server, path, options of curl
  local before
  ask() { for _ in $(seq "$1"); do curl -fsSg --compressed -o /dev/null "${@:4}" "http://$2$3" || { kill $$; exit 1; }; done; }
  ask 5 "$@"
  before=$(nanoseconds "${process[$1]}")
  ask 20 "$@"
  echo $(($(nanoseconds "${process[$1]}") - before)) | awk '{print $1 / 20e6}'
}
