/// Replicated maps, kept in sync by acknowledged deltas and anti-entropy over links that may lose,
/// delay and reorder messages.
///
/// `--cluster.gossip-interval` and `--cluster.pushpull-interval` apply to membership only. State
/// changes are sent at once, and digests are compared every 5 s.
///
/// A file of the cluster's secret with a UTF-8 byte order mark is also accepted with the mark as
/// part of the secret.
@NullMarked
package tocsin.mesh;

import org.jspecify.annotations.NullMarked;
