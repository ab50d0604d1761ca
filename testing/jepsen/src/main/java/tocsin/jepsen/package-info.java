/// The Jepsen-style harness: injects faults into real members and checks the histories.
///
/// The soak test `WeekIT` compares upper quartiles of two days, and must find three planted leaks:
/// a file, 1 MiB of heap a day, and eight silences a day. In the last two days, the live heap may
/// gain 1 MiB, and a map eight entries; a map's minimum must rise too for it to count as a leak. It
/// leaves out up to 1 MiB of each map's writes since its last compaction, because their number
/// depends on the machine's speed.
@NullMarked
package tocsin.jepsen;

import org.jspecify.annotations.NullMarked;
