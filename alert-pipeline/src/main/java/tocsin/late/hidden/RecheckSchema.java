package tocsin.late.hidden;

import java.time.Duration;
import tocsin.alerts.AlertKey;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.late.hold.Period;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `rechecks`, by alert and the member that asks for one. The last write wins.
public final class RecheckSchema {
  /// A member that is away for longer may repeat a search, which finds nothing new.
  private static final Duration DONE_RETENTION = Duration.ofMinutes(5);

  private static final Codec<Recheck> VALUES =
      Codec.of(
          1,
          (out, value) -> {
            out.labels(value.labels())
                .list(value.doubted(), each -> out.instant(each.start()).instant(each.end()));
            out.instant(value.from()).instant(value.writtenAt());
          },
          in ->
              new Recheck(
                  Labels.of(in.texts()),
                  in.list(() -> new Period(in.instant(), in.instant())),
                  in.instant(),
                  in.instant()));

  private RecheckSchema() {}

  /// Keeps a pending entry for `retention` after its last change.
  public static MapSchema<AlertKey, Recheck> of(Duration retention) {
    return MapSchema.of("rechecks", Sync.BACKGROUND, AlertSchema.of(Duration.ZERO).keys(), VALUES)
        .expiring(
            (_, value) -> value.writtenAt().plus(value.isPending() ? retention : DONE_RETENTION))
        .with(Trait.PERISHABLE);
  }
}
