/// What this member can do, and whether it should leave its work to its peers.
///
/// ```text
/// clock, disk, each storage -> faults -> compared with the peers' -> fit or not
///                                 |                                     +-> turns to send, owners of rule groups
///                                 +-> readiness, the list of problems
/// ```
///
/// A member without a fault sends no message and no query for any of this. Peers learn the result
/// from the maps `readiness` and `rule-members`, which every release obeys.
@NullMarked
package tocsin.server.member.health;

import org.jspecify.annotations.NullMarked;
