package tocsin.storage.local;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// The limits that the user has set on samples. [Retention] chooses the others.
///
/// @param time how long samples are kept
/// @param bytes the total size of blocks; 0 for no limit
public record RetentionLimits(Optional<Duration> time, OptionalLong bytes) {
  /// The user has set none.
  public static final RetentionLimits NONE =
      new RetentionLimits(Optional.empty(), OptionalLong.empty());

  /// How long samples are kept that no rule reads, unless a time is set.
  public static final Duration USUAL_TIME = Duration.ofDays(15);

  /// Validates the limits.
  public RetentionLimits {
    if (time.isPresent() && !time.get().isPositive()) {
      throw new IllegalArgumentException("retention " + time.get() + " must be positive");
    }
  }

  /// Both limits.
  public static RetentionLimits of(Duration time, long bytes) {
    return new RetentionLimits(Optional.of(time), OptionalLong.of(bytes));
  }

  /// How long samples are kept that no rule reads.
  public Duration shortestTime() {
    return time.orElse(USUAL_TIME);
  }
}
