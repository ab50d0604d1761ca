package tocsin.outbox;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The delivery policy of a receiver, from `outbox` in `tocsin.yml`.
///
/// @param rate the limit for each integration, across all members
/// @param atOnce concurrent requests from one member to one integration
/// @param deadline how long a notification is retried. After that, a group with firing alerts gets
///   one attempt at each flush
/// @param escalations earliest first
/// @param minorityHold how long a member without a majority delays a notification; zero disables
///   the delay
public record DeliveryPolicy(
    Optional<Rate> rate,
    int atOnce,
    Duration deadline,
    Digest digest,
    Optional<Fallback> fallback,
    List<Escalation> escalations,
    Duration minorityHold) {
  /// The default policy.
  public static final DeliveryPolicy DEFAULT =
      new DeliveryPolicy(
          Optional.empty(),
          128,
          Duration.ofHours(24),
          Digest.NEVER,
          Optional.empty(),
          List.of(),
          Duration.ZERO);

  /// A policy without a minority hold.
  public DeliveryPolicy(
      Optional<Rate> rate,
      int atOnce,
      Duration deadline,
      Digest digest,
      Optional<Fallback> fallback,
      List<Escalation> escalations) {
    this(rate, atOnce, deadline, digest, fallback, escalations, Duration.ZERO);
  }

  /// Validates the concurrency and sorts the escalations.
  public DeliveryPolicy {
    escalations = escalations.stream().sorted(Comparator.comparing(Escalation::after)).toList();
    if (atOnce < 1) {
      throw new IllegalArgumentException("expected a concurrency of at least 1, found " + atOnce);
    }
  }

  /// A token bucket with one token for each request.
  public record Rate(double perSecond, int burst) {
    /// Rejects values that would block all sends.
    public Rate {
      if (!(perSecond > 0) || perSecond > 1e6 || burst < 1) {
        throw new IllegalArgumentException(
            "expected a rate above 0 and a burst of 1 or more, found "
                + perSecond
                + " and "
                + burst);
      }
    }
  }

  /// When a backlog is sent as one message. Never applies to integrations that open incidents.
  ///
  /// @param above more groups than this must be queued; 0 disables digests
  /// @param after how long the oldest must have waited
  public record Digest(int above, Duration after) {
    /// No digests.
    public static final Digest NEVER = new Digest(0, Duration.ZERO);
  }

  /// A receiver that is notified once a notification has been pending for `after`.
  public record Fallback(String receiver, Duration after) {}

  /// A receiver that gets alerts which are still unacknowledged `after` their first notification.
  public record Escalation(String receiver, Duration after) {}
}
