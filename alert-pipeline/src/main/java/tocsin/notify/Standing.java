package tocsin.notify;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Pause;
import tocsin.outbox.Pauses;

/// Moves this member to the end of the order for one destination, if peers deliver what it could
/// not. A stale secret or a proxy that hangs then delays no page. Confined to the pipeline's loop.
///
/// The mark is an entry of [Pauses], so peers do not wait for this member. It ends with a success
/// of this member, with its restart, or when the entry expires.
final class Standing {
  /// One repair may be the end of an outage that all members had. A request that hangs holds the
  /// lease for a minute, so it gets no second chance.
  private static final int REPAIRS = 2;

  private final Pauses pauses;
  private final String self;
  private final IntegrationId address;
  private int repairs;

  /// What the failure that no peer has repaired yet counts for; zero if there is none.
  private int unrepaired;

  Standing(Pauses pauses, String self, IntegrationId address, Instant now) {
    this.pauses = pauses;
    this.self = self;
    this.address = address;
    succeeded(now);
  }

  void failed(SendResult.FailureReason reason) {
    unrepaired =
        switch (reason) {
          case RATE_LIMITED -> 0;
          case CONTEXT_DEADLINE_EXCEEDED -> REPAIRS;
          default -> 1;
        };
  }

  /// A peer has delivered a notification with which this member had failed.
  void repaired(Instant now) {
    repairs = Math.min(REPAIRS, repairs + unrepaired);
    unrepaired = 0;
    if (repairs == REPAIRS && !isLast(self)) {
      mark(true, now);
    }
  }

  void succeeded(Instant now) {
    repairs = 0;
    unrepaired = 0;
    if (isLast(self)) {
      mark(false, now);
    }
  }

  /// Those of the members that go last.
  Set<String> last(List<String> members) {
    if (!pauses.isAnyDown()) {
      return Set.of();
    }
    return members.stream().filter(this::isLast).collect(Collectors.toSet());
  }

  boolean isLast(String member) {
    return pauses.isAnyDown()
        && pauses.of(address.ofMember(member)).filter(Pause::down).isPresent();
  }

  private void mark(boolean isLast, Instant now) {
    pauses.write(address.ofMember(self), new Pause(now, Instant.EPOCH, isLast));
  }
}
