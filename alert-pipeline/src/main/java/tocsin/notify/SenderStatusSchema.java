package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `duty`: the readiness of each member.
public final class SenderStatusSchema {
  /// A live member without an entry counts as ready.
  private static final Duration KEPT = Duration.ofDays(1);

  private static final Codec<SenderStatus> VALUES =
      Codec.of(
          2,
          (out, status) -> out.flag(status.begun()).instant(status.since()).signed(status.routes()),
          in ->
              new SenderStatus(in.flag(), in.instant(), in.version() == 1 ? 0 : (int) in.signed()));

  public static final MapSchema<String, SenderStatus> MAP =
      MapSchema.of("duty", Sync.AWAITED, Codec.TEXT, VALUES)
          .expiring((_, status) -> status.since().plus(KEPT));

  /// A member's status.
  ///
  /// @param begun whether it is ready to send
  /// @param since a time from which `begun` has not changed
  /// @param routes a hash of its routing tree, or 0 if unknown
  public record SenderStatus(boolean begun, Instant since, int routes) {}

  private SenderStatusSchema() {}
}
