package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;

/// A period in which something was wrong, and what that excuses.
record Disturbance(Kind kind, String subject, Instant from, Instant to) {
  /// From a heal until the members have noticed it, and exchanged what they have.
  private static final Duration REJOIN = Duration.ofSeconds(5);

  /// What was wrong.
  enum Kind {
    LAG(Duration.ofSeconds(60)),
    DOWNTIME(Duration.ofSeconds(30)),
    /// No member runs. Each also has its own downtime.
    ALL_DOWN(Duration.ofSeconds(60)),
    PARTITION(Duration.ofSeconds(60)),
    STARVATION(Duration.ofSeconds(60));

    /// How long its effects may last: until a failover or a rewind is done.
    private final Duration recovery;

    Kind(Duration recovery) {
      this.recovery = recovery;
    }
  }

  /// The end of its effects. The two members that are left take over from one that is down.
  Instant over() {
    return (kind == Kind.DOWNTIME ? from : to).plus(kind.recovery);
  }

  /// Whether some member evaluated rules without all samples. A starved member holds up the senders
  /// that write to it.
  boolean delaysSamples() {
    return kind != Kind.DOWNTIME;
  }

  /// Whether a request is still on the other side of a partition from a member at a time.
  boolean withholds(SimSender.Accepted request, String member, Instant time) {
    return kind == Kind.PARTITION
        && request.at().isAfter(from)
        && time.isBefore(to.plus(REJOIN))
        && subject.equals(member) != subject.equals(request.member());
  }

  /// Whether a notification that arrived at this time may be sent again.
  boolean excusesRepeating(String sender, Instant arrived) {
    return switch (kind) {
      case LAG, ALL_DOWN, STARVATION -> false;
      // It was in flight when its sender stopped.
      case DOWNTIME ->
          sender.equals(subject) && Duration.between(from, arrived).abs().toMillis() < 500;
      case PARTITION -> arrived.isAfter(from.minusSeconds(1)) && arrived.isBefore(to.plus(REJOIN));
    };
  }
}
