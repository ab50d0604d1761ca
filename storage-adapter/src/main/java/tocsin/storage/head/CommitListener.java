package tocsin.storage.head;

import java.io.IOException;
import java.util.List;
import tocsin.storage.codec.ByteOut;

/// Observes the batches of a head, in order to replicate them. Called on the writer's thread.
public interface CommitListener {
  /// The listener of a store that is not replicated.
  CommitListener NONE = new CommitListener() {};

  /// New samples were stored, from any source.
  ///
  /// @param oldest the smallest of their timestamps
  default void stored(SampleOrigin origin, long oldest) {}

  /// New samples entered the cluster at this member.
  ///
  /// @param records the samples as WAL records, which must not be modified
  default void publish(SampleOrigin origin, List<ByteOut> records) {}

  /// Blocks until what was published so far may be acknowledged to a client.
  default void awaitReplication() throws IOException {}

  /// Whether series may have gaps that a client's backlog is allowed to fill out of order.
  default boolean hasGaps() {
    return false;
  }
}
