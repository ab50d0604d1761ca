# Sourced by the launcher and the container's entry point. Uses only POSIX shell builtins.

# Sets $collector to the options that replace the serial collector, if any. Its full collections stop the process for
# seconds on a large heap, so G1 takes over from 2 GiB. The argument is the percentage of a container's memory that is heap.
choose_collector() {
  heap_mib=0 collector= named=
  for file in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
    # Without a limit, the file holds "max" or a number of 19 digits.
    if [ -r $file ] && read -r bytes <$file && [ "$bytes" != max ] && [ ${#bytes} -lt 16 ]; then
      heap_mib=$((bytes / 1048576 * $1 / 100))
    fi
  done
  for option in ${TOCSIN_JAVA_OPTS:-}; do
    size=${option#-Xmx}
    case $option in
    -Xmx*[!0-9]?* | -Xmx0*) ;; # The JVM reports an invalid size.
    -Xmx?*[gG]) heap_mib=$((${size%?} * 1024)) ;;
    -Xmx?*[mM]) heap_mib=${size%?} ;;
    -Xmx?*[kK]) heap_mib=$((${size%?} / 1024)) ;;
    -Xmx*[0-9]) heap_mib=$((size / 1048576)) ;;
    -XX:+Use*GC) named=$option ;;
    esac
  done
  if [ -z "$named" ] && [ "$heap_mib" -ge 2048 ]; then named=-XX:+UseG1GC; fi
  case $named in
  '' | -XX:+UseSerialGC) ;;
  *) collector="-XX:-UseSerialGC $named -XX:MaxNewSize=512m -XX:MinHeapFreeRatio=30 -XX:MaxHeapFreeRatio=60" ;;
  esac
}
