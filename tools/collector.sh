# Sourced by the launcher and the container's entry point. On Linux, it uses only POSIX shell builtins.

# Sets $memory_mib to the memory that the JVM will see: the machine's, or the limit of its control group if that is less.
find_memory() {
  if [ -r /proc/meminfo ]; then
    read -r _ kib _ </proc/meminfo
    memory_mib=$((kib / 1024))
  else
    memory_mib=$(($(sysctl -n hw.memsize 2>/dev/null || echo 0) / 1048576))
  fi
  group=
  [ ! -r /proc/self/cgroup ] || while IFS=: read -r _ controllers path; do [ -n "$controllers" ] || group=$path; done </proc/self/cgroup
  for file in "/sys/fs/cgroup$group/memory.max" /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
    # Without a limit, the file holds "max" or a number of 19 digits.
    if [ -r "$file" ] && read -r bytes <"$file" && [ "$bytes" != max ] && [ ${#bytes} -lt 16 ] && [ $((bytes / 1048576)) -lt $memory_mib ]; then
      memory_mib=$((bytes / 1048576))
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

# Sets $collector to the options that replace the serial collector, if any. Its full collections stop the process for
# seconds on a large heap, so G1 takes over from 2 GiB. The argument is the default percentage of memory that is heap.
choose_collector() {
  find_memory
  percent=$1 heap_mib= collector= named=
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${TOCSIN_JAVA_OPTS:-}; do
    case $option in
    -Xmx*) parse_size "${option#-Xmx}" && heap_mib=$mib ;;
    -XX:MaxHeapSize=*) parse_size "${option#*=}" && heap_mib=$mib ;;
    -XX:MaxRAM=*) parse_size "${option#*=}" && memory_mib=$mib ;;
    -XX:MaxRAMPercentage=[1-9]*) percent=${option#*=} percent=${percent%%[!0-9]*} ;;
    -XX:+Use*GC) named=$option ;;
    esac
  done
  if [ -z "$named" ] && [ "${heap_mib:-$((memory_mib * percent / 100))}" -ge 2048 ]; then named=-XX:+UseG1GC; fi
  # By default G1 doubles the heap during a backlog, and then has no reason to collect what the backlog left.
  sizing="-XX:MaxNewSize=128m -XX:MinHeapFreeRatio=25 -XX:MaxHeapFreeRatio=35 -XX:GCTimeRatio=1 -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=1"
  case $named in
  '' | -XX:+UseSerialGC) ;;
  *) collector="-XX:-UseSerialGC $named $sizing" ;;
  esac
}
