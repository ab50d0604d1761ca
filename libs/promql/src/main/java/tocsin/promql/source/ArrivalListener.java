package tocsin.promql.source;

import tocsin.labels.Labels;

/// Learns when pushed samples reach a [SeriesSource], so that rules can wait for whole scrapes and
/// evaluate past times again. Methods are called on the writers' threads, after the samples have
/// become readable, and must not block. Times are in epoch milliseconds.
public interface ArrivalListener {
  /// The listener of a source that no rule reads.
  ArrivalListener NONE =
      new ArrivalListener() {
        @Override
        public long evaluatedThrough() {
          return Long.MIN_VALUE;
        }

        @Override
        public void received(long oldest) {}

        @Override
        public void late(Labels series, long timestamp) {}
      };

  /// The newest time that a rule has read. A source asks for it after it has made a batch readable.
  long evaluatedThrough();

  /// A batch of new samples from a sender was stored, directly or through a peer.
  ///
  /// @param oldest the smallest of their timestamps
  void received(long oldest);

  /// A series got a sample at or before [#evaluatedThrough], or a peer has another value for such a
  /// sample. The results of this member's own rules are not reported. Of several samples of one
  /// series in a batch, only the oldest and the newest need to be reported.
  void late(Labels series, long timestamp);

  /// Called instead of [#late] for every such sample that a sender has just delivered, directly or
  /// through a peer. Other late samples, such as those of a repair, may have been evaluated by a
  /// peer.
  default void lateFromSender(Labels series, long timestamp) {
    late(series, timestamp);
  }

  /// Whether the listener is following senders, and so needs [#punctualFromSender].
  default boolean wantsPunctual() {
    return false;
  }

  /// Called for the other samples that a sender has just delivered, after the late ones of their
  /// batch.
  default void punctualFromSender(Labels series, long timestamp) {}
}
