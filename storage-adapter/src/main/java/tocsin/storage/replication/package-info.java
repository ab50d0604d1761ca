/// Keeps a full copy of the embedded store on every member. `SampleReplication` is the entry point,
/// and states the algorithm and its invariants.
@NullMarked
package tocsin.storage.replication;

import org.jspecify.annotations.NullMarked;
