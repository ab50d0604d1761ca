package tocsin.storage.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import tocsin.storage.head.SeriesLimits;

/// The settings of the embedded store.
///
/// @param folder the data directory, created if missing
/// @param blockRange the duration of the smallest blocks
/// @param lateWindow the out-of-order window
/// @param syncBeforeAnswer whether a write waits for fsync; see `WalSettings`
/// @param maxExemplars the number of exemplars kept in memory
/// @param limits the limits on series
public record StoreSettings(
    Path folder,
    RetentionLimits retention,
    Duration blockRange,
    Duration lateWindow,
    boolean syncBeforeAnswer,
    int maxExemplars,
    SeriesLimits limits) {
  private static final int EXEMPLARS = 100_000;

  /// Prometheus's defaults: two-hour blocks and no out-of-order window.
  public static StoreSettings of(Path folder) {
    return new StoreSettings(
        folder,
        RetentionLimits.NONE,
        Duration.ofHours(2),
        Duration.ZERO,
        false,
        EXEMPLARS,
        SeriesLimits.DEFAULT);
  }

  /// Validates the settings.
  public StoreSettings {
    if (blockRange.toMillis() < 60_000) {
      throw new IllegalArgumentException(
          "invalid block range " + blockRange + ", expected at least a minute");
    }
    if (maxExemplars < 0) {
      throw new IllegalArgumentException(maxExemplars + " exemplars");
    }
    if (lateWindow.isNegative()) {
      throw new IllegalArgumentException(
          "the out-of-order window must not be negative: " + lateWindow);
    }
  }

  /// Returns a copy with other limits of retention.
  public StoreSettings withRetention(RetentionLimits other) {
    return new StoreSettings(
        folder, other, blockRange, lateWindow, syncBeforeAnswer, maxExemplars, limits);
  }

  /// Returns a copy with another retention time and size.
  public StoreSettings withRetention(Duration time, long bytes) {
    return withRetention(RetentionLimits.of(time, bytes));
  }

  /// Returns a copy with another retention time.
  public StoreSettings withRetention(Duration other) {
    return withRetention(new RetentionLimits(Optional.of(other), retention.bytes()));
  }

  /// Returns a copy with another out-of-order window.
  public StoreSettings withLateWindow(Duration other) {
    return new StoreSettings(
        folder, retention, blockRange, other, syncBeforeAnswer, maxExemplars, limits);
  }

  /// Returns a copy with another exemplar capacity.
  public StoreSettings withExemplars(int limit) {
    return new StoreSettings(
        folder, retention, blockRange, lateWindow, syncBeforeAnswer, limit, limits);
  }

  /// Returns a copy with other limits.
  public StoreSettings withLimits(SeriesLimits other) {
    return new StoreSettings(
        folder, retention, blockRange, lateWindow, syncBeforeAnswer, maxExemplars, other);
  }
}
