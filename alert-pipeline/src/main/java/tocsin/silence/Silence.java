package tocsin.silence;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.labels.Matcher;

/// Mutes matching alerts for a time.
///
/// @param matchers all must match
/// @param expired whether it was expired early; it then stays expired regardless of clocks
public record Silence(
    String id,
    List<Matcher> matchers,
    Instant startsAt,
    Instant endsAt,
    Instant updatedAt,
    String createdBy,
    String comment,
    Map<String, String> annotations,
    boolean expired) {

  /// The annotation that names the authenticated user who expired a silence.
  public static final String EXPIRED_BY = "expired_by";

  /// Copies the collections.
  public Silence {
    matchers = List.copyOf(matchers);
    annotations = Map.copyOf(annotations);
  }

  /// The state of a silence.
  public enum State {
    /// Its start time is in the future.
    PENDING,
    /// It mutes matching alerts.
    ACTIVE,
    /// It has ended.
    EXPIRED;

    /// The name in the API and metrics.
    public String word() {
      return switch (this) {
        case PENDING -> "pending";
        case ACTIVE -> "active";
        case EXPIRED -> "expired";
      };
    }
  }

  /// The state at an instant. The end time is exclusive.
  public State state(Instant at) {
    if (expired || !at.isBefore(endsAt)) {
      return State.EXPIRED;
    }
    return at.isBefore(startsAt) ? State.PENDING : State.ACTIVE;
  }

  /// A copy that was expired early.
  Silence endedAt(Instant end) {
    Instant start = startsAt.isAfter(end) ? end : startsAt;
    return new Silence(id, matchers, start, end, updatedAt, createdBy, comment, annotations, true);
  }

  /// A copy that a user expired now. The name is empty without authentication.
  Silence expiredBy(String user, Instant now) {
    var noted = new HashMap<>(annotations);
    if (!user.isEmpty()) {
      noted.put(EXPIRED_BY, user);
    }
    return new Silence(id, matchers, startsAt, endsAt, now, createdBy, comment, noted, expired)
        .endedAt(now);
  }
}
