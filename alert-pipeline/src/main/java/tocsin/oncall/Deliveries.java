package tocsin.oncall;

import java.time.Instant;
import java.util.Optional;

/// How the notifications of one group have gone. `due` is when a page to the receiver became due.
public interface Deliveries {
  /// Everything is delivered at once.
  Deliveries WORKING =
      new Deliveries() {
        @Override
        public Optional<Instant> failedFrom(String receiver, Instant due) {
          return Optional.empty();
        }

        @Override
        public Optional<Instant> pendingSince(String receiver, Instant due) {
          return Optional.empty();
        }

        @Override
        public boolean wasSent(String receiver, Instant due) {
          return true;
        }
      };

  /// From when every integration of a receiver counts as failed. While one is being retried, that
  /// is in the future.
  Optional<Instant> failedFrom(String receiver, Instant due);

  /// Whether any integration of a receiver has accepted the page.
  boolean wasSent(String receiver, Instant due);

  /// Since when any integration of a receiver has had the page undelivered.
  Optional<Instant> pendingSince(String receiver, Instant due);
}
