/// Deterministic simulations of whole clusters in virtual time, with faults of the network,
/// processes, disks and clocks.
///
/// The server and the simulation both run `Member`, and each gives it an `Environment`.
///
/// | The environment supplies | In the server | In the simulation |
/// |---|---|---|
/// | Loops and the clock | a thread for each loop | one queue in virtual time; each process can be paused, skewed or killed |
/// | Blocking work | threads | virtual threads that take turns as tasks of that queue (`SimThreads`) |
/// | Links to peers | Atomix and Netty | `SimNetwork`, with delay, loss and partitions |
/// | Logs of replicated maps | files | `SimDisk`, which can be full and loses what was not synced |
/// | History | files | memory |
/// | Notifiers | the providers | the scenario's receiver |
///
/// `MemberScenario` generates rules and series, adds a team that changes its configuration, and
/// injects one kind of fault: a stalled sender, crashes, both, a sender that falls behind and
/// catches up slowly, a lag of 12 to 17 minutes, either also with crashes, a partition, a lost
/// disk, starvation, clock skew, the downtime of all members or a rolling restart, which excuses
/// nothing.
///
/// Six more modes have no fault, and allow no rewind: one is punctual, and the others have old
/// timestamps, jitter, a slow clock, sparse pushes or new pods. The punctual mode and those with a
/// fault also run with one more sender, which keeps the settle time at a `max_settle` of 15 or 45
/// s.
///
/// `Judge` compares what the receivers got with the plain fold over the complete samples. It reads
/// no state of a member, and `Disturbance` states what each fault excuses.
///
/// - A resolution may be early only if one fault kept samples away for the whole tolerance, or if
///   nothing showed that one was missing.
/// - A lag that has outlasted the tolerance may split an incident, which must page again if it
///   still fires afterwards.
/// - The tolerance of an alert that ends while all members are down runs from their return.
/// - A partition may give a new incident the start of the last, or join the two.
/// - An extra page is held and muted like any other.
/// - A page whose resolution was inhibited may be closed by the end of the next incident, before
///   that incident pages.
/// - A notification may be repeated in a partition, or if its sender dies or is dropped within half
///   a second of it.
///
/// At the end, every member's recorded series and `ALERTS` must equal the fold's. Starvation and a
/// step of a clock cause jitter, which is not rewound. There, `Reference` lets an evaluation miss
/// samples that were at most two intervals late, if the fold then gives exactly what every member
/// has.
///
/// In the tests of rejoining, old timestamps and downtime, no incident may end early or lose its
/// inhibition, and no short spike may page.
@NullMarked
package tocsin.simulation;

import org.jspecify.annotations.NullMarked;
