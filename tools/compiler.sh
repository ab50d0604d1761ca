# shellcheck shell=sh disable=SC2034 # its callers read the results
# Sourced by the launcher and the container's entry point. It uses only POSIX shell builtins.

# Sets $millicores to the lowest CPU limit of this process's control group and its parents. It stays empty without a limit.
# The argument is the root of the file system, for tests.
find_cpu_limit() {
  millicores=
  [ ! -r "$1/proc/self/cgroup" ] || while IFS=: read -r _ controllers path; do
    case ,$controllers, in
    ,,) mount=$1/sys/fs/cgroup ;;
    *,cpu,*) mount=$1/sys/fs/cgroup/cpu ;;
    *) continue ;;
    esac
    # A container may see its own group at the mount point, whatever its path is.
    while note_cpu_limit "$mount$path" && [ -n "$path" ]; do path=${path%/*}; done
  done <"$1/proc/self/cgroup"
}

note_cpu_limit() { # the folder of a control group
  quota='' period=
  if [ -r "$1/cpu.max" ]; then
    read -r quota period <"$1/cpu.max" || true
  elif [ -r "$1/cpu.cfs_quota_us" ]; then
    { read -r quota <"$1/cpu.cfs_quota_us" && read -r period <"$1/cpu.cfs_period_us"; } || true
  fi
  # Without a limit, the quota is "max" or -1.
  case $quota:$period in *[!0-9:]* | :* | *: | *:0*) return 0 ;; esac
  limit=$((quota * 1000 / period))
  if [ -z "$millicores" ] || [ $limit -lt "$millicores" ]; then millicores=$limit; fi
}

# Sets $alerts_only if the member had neither rules nor samples in its last run. Before a first run, its flags decide.
# A wrong guess costs only CPU time, until the next start. The arguments are the data directory and those of the program.
find_work() {
  alerts_only='' work=
  storage_folder=$1
  shift
  case ${1:--} in -* | server | alertmanager) ;; *) return 0 ;; esac
  if [ -r "$storage_folder/alive" ]; then
    { read -r _ && read -r _ && read -r work || true; } <"$storage_folder/alive"
    [ "$work" != alerts-only ] || alerts_only=1
    return 0
  fi
  for word in "$@"; do
    case $word in --rules* | --tocsin.config* | --kubernetes.* | --web.enable-config-api* | --web.enable-otlp*) return 0 ;; esac
  done
  alerts_only=1
}

# Sets $compiler, unless the user has chosen one. The optimizing compiler pays with many samples. With only alerts it costs more
# than it saves, and under a small CPU limit it takes its time from the start and the first pages. A member that had much data in
# its last run keeps it. Call choose_collector and find_work first.
choose_compiler() {
  compiler=
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${TOCSIN_JAVA_OPTS:-}; do
    case $option in -XX:TieredStopAtLevel=* | -XX:[+-]TieredCompilation | -XX:CompilationMode=*) return ;; esac
  done
  find_cpu_limit "${1:-}"
  case ${used_mib:-} in '' | *[!0-9]*) ;; *) [ "$used_mib" -lt 192 ] || return 0 ;; esac
  if [ -n "${alerts_only:-}" ] || [ "${millicores:-250}" -lt 250 ]; then compiler="-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining"; fi
}

# The options of the run that trains the server's AOT cache. Without the optimizing compiler, the cache lists no method that each start
# would have to optimize. With the lower thresholds, it lists those that a member calls only a few times a second.
training_options='-XX:TieredStopAtLevel=2 -XX:CompileThresholdScaling=0.1'

# Sets $short and $options if the arguments are a subcommand that ends too soon for the optimizing compiler to pay.
choose_command_options() {
  short='' options=
  case ${1:-} in promtool) shift ;; esac
  case ${1:--} in
  --version | -h | --help* | --completion-*) ;;
  -* | server | alertmanager | demo | train | kubernetes | replay | test | tsdb | export | restore) return 0 ;;
  esac
  short=1 options='-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4 -XX:-UsePerfData -XX:-AOTReplayTraining -Xmn32m'
}
