# shellcheck shell=sh disable=SC2034 # its callers read the results
# Sourced by the launcher and the container's entry point. On Linux, it uses only POSIX shell builtins.

# Sets $memory_mib to the memory that the JVM will see: the machine's, or the limit of its control group if that is less.
# Sets $sized if it is such a limit.
find_memory() {
  sized=
  if [ -r /proc/meminfo ]; then
    read -r _ kib _ </proc/meminfo
    memory_mib=$((kib / 1024))
  else
    memory_mib=$(($(sysctl -n hw.memsize 2>/dev/null || echo 0) / 1048576))
  fi
  group='' v1_group=
  [ ! -r /proc/self/cgroup ] || while IFS=: read -r _ controllers path; do
    case $controllers in '') group=$path ;; memory) v1_group=$path ;; esac
  done </proc/self/cgroup
  for file in "/sys/fs/cgroup$group/memory.max" /sys/fs/cgroup/memory.max \
    "/sys/fs/cgroup/memory$v1_group/memory.limit_in_bytes" /sys/fs/cgroup/memory/memory.limit_in_bytes; do
    # Without a limit, the file holds "max" or a number of 19 digits.
    if [ -r "$file" ] && read -r bytes <"$file" && [ "$bytes" != max ] && [ ${#bytes} -lt 16 ] && [ $((bytes / 1048576)) -lt $memory_mib ]; then
      memory_mib=$((bytes / 1048576)) sized=1
    fi
  done
}

# Sets $mib to a size in the JVM's notation. The JVM reports an invalid size.
parse_size() {
  case $1 in
  *[!0-9]?* | 0*) mib=0 ;;
  ?*[tT]) mib=$((${1%?} * 1048576)) ;;
  ?*[gG]) mib=$((${1%?} * 1024)) ;;
  ?*[mM]) mib=${1%?} ;;
  ?*[kK]) mib=$((${1%?} / 1024)) ;;
  *[0-9]) mib=$(($1 / 1048576)) ;;
  *) mib=0 ;;
  esac
}

# Sets $collector to the options that adjust or replace the serial collector. That one is the cheapest for little data, but
# its full collections stop the process for seconds on much. So G1 takes over if the heap may reach 2 GiB and the member
# used 384 MiB of it in its last run. Before a first run, only a heap or a limit that somebody chose suggests much data.
# The arguments are the default percentage of memory that is heap, and the data directory. It also sets $heap_mib.
choose_collector() {
  find_memory
  percent=$1 heap_mib='' collector='' named=
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${TOCSIN_JAVA_OPTS:-}; do
    case $option in
    -Xmx*) parse_size "${option#-Xmx}" && heap_mib=$mib ;;
    -XX:MaxHeapSize=*) parse_size "${option#*=}" && heap_mib=$mib ;;
    -XX:MaxRAM=*) parse_size "${option#*=}" && memory_mib=$mib ;;
    -XX:MaxRAMPercentage=[1-9]*) percent=${option#*=} percent=${percent%%[!0-9]*} ;;
    -XX:+Use*GC) named=$option ;;
    esac
    case $option in -Xmx* | -XX:MaxHeapSize=* | -XX:MaxRAM*) sized=1 ;; esac
  done
  large=$sized
  if [ -r "$2/alive" ]; then
    # An earlier release, or a restored backup, has left no figure.
    large=1 used_mib=
    { read -r _ && read -r used_mib || true; } <"$2/alive"
    case $used_mib in '' | *[!0-9]*) ;; *) [ "$used_mib" -ge 384 ] || large= ;; esac
  fi
  heap_mib=${heap_mib:-$((memory_mib * percent / 100))}
  if [ "$heap_mib" -ge 2048 ]; then
    [ -n "$named" ] || [ -z "$large" ] || named=-XX:+UseG1GC
    # In case there is much data after all, the young generation grows with it.
    collector="-XX:MaxNewSize=128m -XX:NewRatio=5"
  fi
  # By default G1 doubles the heap during a backlog, and then has no reason to collect what the backlog left.
  sizing="-XX:MaxNewSize=128m -XX:MinHeapFreeRatio=25 -XX:MaxHeapFreeRatio=35 -XX:GCTimeRatio=1 -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=1"
  case $named in
  '' | -XX:+UseSerialGC) ;;
  *) collector="-XX:-UseSerialGC $named $sizing" ;;
  esac
}
