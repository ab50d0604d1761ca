/// Keeps a full copy of the embedded store on every member; `SampleReplication` is the entry point.
///
/// Each member follows the stream of new samples of every peer (`PeerStream`). Whenever a stream
/// starts or a peer is lost, it copies what it may have missed: first from the peers' heads
/// (`CatchUp`), then their blocks (`BlockCopier`).
@NullMarked
package tocsin.storage.replication;

import org.jspecify.annotations.NullMarked;
