package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `on-call-fetches`: by schedule, the last attempt to read its calendar. It is
/// apart from the calendar, which is large and seldom changes. The last write wins.
public final class FetchSchema
    implements MapSchema<String, FetchSchema.Fetch>, Codec<FetchSchema.Fetch> {
  private static final int VERSION = 1;
  private static final Duration RETENTION = Duration.ofDays(7);

  /// An attempt.
  ///
  /// @param settings a hash of the calendar's settings
  /// @param failure empty if the last attempt that finished was successful
  public record Fetch(Instant at, int settings, Optional<Failure> failure) {}

  /// The latest error, and the time of the first in a row.
  public record Failure(Instant since, String error) {}

  @Override
  public String name() {
    return "on-call-fetches";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Fetch> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String schedule, Fetch value) {
    return value.at().plus(RETENTION);
  }

  @Override
  public byte[] encode(Fetch value) {
    FieldWriter out =
        new FieldWriter(VERSION)
            .instant(value.at())
            .signed(value.settings())
            .flag(value.failure().isPresent());
    value.failure().ifPresent(failure -> out.instant(failure.since()).text(failure.error()));
    return out.bytes();
  }

  @Override
  public Fetch decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new Fetch(
            in.instant(),
            (int) in.signed(),
            in.flag() ? Optional.of(new Failure(in.instant(), in.text())) : Optional.empty());
    in.end();
    return value;
  }
}
