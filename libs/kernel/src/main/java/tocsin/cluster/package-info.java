/// A member's view of the cluster, and how work is divided among the members in it.
///
/// The timeouts of delivery, which `ClusterTiming` describes:
///
/// | Name | Default |
/// |---|---|
/// | `peerTimeout` (`--cluster.peer-timeout`) | 15 s |
/// | `syncTimeout` | 5 s |
/// | `ackTimeout`, for replies and for the disk | 1 s, checked every 250 ms |
/// | `leaseDuration` | 10 s |
/// | `drainTimeout` | 10 s |
/// | `maxMemberClockSkew`, `maxSourceClockSkew` | 5 s, 5 min |
/// | `pauseThreshold` | 5 s |
@NullMarked
package tocsin.cluster;

import org.jspecify.annotations.NullMarked;
