package tocsin.config.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// `evaluation.source_timeout`: how long a source may send nothing.
///
/// @param configured empty to derive it from the source's scrape interval; zero if it is off
public record SourceTimeout(Optional<Duration> configured) {
  public static final SourceTimeout DEFAULT = new SourceTimeout(Optional.empty());

  /// Outlasts a failover in an HA pair.
  private static final Duration SHORTEST = Duration.ofSeconds(90);

  /// Rules see a series as absent after five minutes, and the alert must be there to inhibit them.
  private static final Duration BEFORE_ABSENCE = Duration.ofSeconds(270);

  /// A restart of Prometheus. It can begin an interval after one scrape, and end one before the
  /// next.
  private static final Duration RESTART = Duration.ofMinutes(1);

  private static final Duration DELIVERY = Duration.ofSeconds(30);
  private static final Duration FIRST_SAMPLE = Duration.ofMinutes(2).plus(DELIVERY);
  private static final Duration SECOND_SAMPLE = Duration.ofMinutes(15);

  /// The alerts of a dead Prometheus expire after three to four minutes.
  private static final Duration ALERT_EXPIRY = Duration.ofMinutes(3);

  public boolean isOff() {
    return configured.filter(Duration::isZero).isPresent();
  }

  /// No source has a shorter timeout.
  public Duration shortest() {
    return configured.filter(Duration::isPositive).orElse(SHORTEST);
  }

  /// For an expected source that has sent nothing.
  public Duration withoutSamples() {
    return configured.orElse(FIRST_SAMPLE);
  }

  /// Three intervals, or two and a restart. It is less if that comes before absence, and still
  /// allows a missed scrape.
  ///
  /// @param interval empty if no series has two samples
  public Duration of(Optional<Duration> interval) {
    return configured.or(() -> interval.map(SourceTimeout::derive)).orElse(SECOND_SAMPLE);
  }

  private static Duration derive(Duration interval) {
    Duration longest =
        Collections.max(List.of(BEFORE_ABSENCE, interval.multipliedBy(2).plus(DELIVERY)));
    return Duration.ofMillis(
        Math.clamp(
            2 * interval.toMillis() + Math.max(interval.toMillis(), RESTART.toMillis()),
            SHORTEST.toMillis(),
            longest.toMillis()));
  }

  /// For how long a source is at least quiet before its `Watchdog` ends.
  public Duration ofWatchdog() {
    return configured.orElse(ALERT_EXPIRY);
  }
}
