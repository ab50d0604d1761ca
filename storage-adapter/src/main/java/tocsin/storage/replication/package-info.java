/// Keeps a full copy of the embedded store on every member. `SampleReplication` is the entry point,
/// and states the algorithm and its invariants.
///
/// Each member corrects its own results of recording rules, and they take precedence over a peer's.
/// Corrections of `ALERTS` and `ALERTS_FOR_STATE` come from the group's owner, and replace the
/// samples on all members.
///
/// - While two members consider each other dead and a third reaches both, each copies the other's
///   samples from the third every 30 s.
/// - Replicated samples are stored in any order, whatever the out-of-order window is.
/// - Each copied block is verified before use. If it is damaged, the other peers are asked for its
///   range, and it is tried again every hour.
/// - Deletions reach absent members, and no copy restores deleted samples. Up to 50,000 are
///   remembered within the retention period. A member that is catching up fetches again what a
///   deletion overtook, so continuous deletions delay it until they pause.
@NullMarked
package tocsin.storage.replication;

import org.jspecify.annotations.NullMarked;
