package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `on-call-fetches`: by schedule, the last attempt to read its calendar. It is
/// apart from the calendar, which is large and seldom changes. The last write wins.
public final class FetchSchema {
  private static final Duration RETENTION = Duration.ofDays(7);

  private static final Codec<Fetch> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.instant(value.at())
                  .signed(value.settings())
                  .optional(value.failure(), each -> out.instant(each.since()).text(each.error())),
          in ->
              new Fetch(
                  in.instant(),
                  (int) in.signed(),
                  in.optional(() -> new Failure(in.instant(), in.text()))));

  public static final MapSchema<String, Fetch> MAP =
      MapSchema.of("on-call-fetches", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.at().plus(RETENTION));

  /// An attempt.
  ///
  /// @param settings a hash of the calendar's settings
  /// @param failure empty if the last attempt that finished was successful
  public record Fetch(Instant at, int settings, Optional<Failure> failure) {}

  /// The latest error, and the time of the first in a row.
  public record Failure(Instant since, String error) {}

  private FetchSchema() {}
}
