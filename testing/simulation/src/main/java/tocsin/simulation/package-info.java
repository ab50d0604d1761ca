/// Deterministic simulations of whole clusters in virtual time, with faults of the network,
/// processes, disks and clocks.
@NullMarked
package tocsin.simulation;

import org.jspecify.annotations.NullMarked;
