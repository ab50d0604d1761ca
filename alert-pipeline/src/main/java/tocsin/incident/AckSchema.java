package tocsin.incident;

import java.time.Duration;
import java.util.Comparator;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `acks`. The newest occurrence wins, then the highest turn, then the
/// withdrawal, regardless of clocks. An extra page is better than an alert that is wrongly thought
/// to be handled.
public final class AckSchema {
  private static final Comparator<Acknowledgement> ORDER =
      Comparator.comparing(Acknowledgement::episode)
          .thenComparingInt(Acknowledgement::turn)
          .thenComparing(Acknowledgement::withdrawn);

  private static final Codec<Acknowledgement> VALUES =
      Codec.of(
          1,
          (out, ack) -> {
            out.instant(ack.episode()).number(ack.turn()).text(ack.by()).text(ack.comment());
            out.instant(ack.at()).instant(ack.until()).flag(ack.withdrawn());
          },
          in ->
              new Acknowledgement(
                  in.instant(),
                  (int) in.number(),
                  in.text(),
                  in.text(),
                  in.instant(),
                  in.instant(),
                  in.flag()));

  private AckSchema() {}

  /// Keeps acknowledgements for `retention` after their end.
  public static MapSchema<Fingerprint, Acknowledgement> of(Duration retention) {
    return MapSchema.of("acks", Sync.AWAITED, Codec.FINGERPRINT, VALUES)
        .expiring((_, ack) -> ack.until().plus(retention))
        .greatestBy(ORDER)
        .with(Trait.REFUSED_WITHOUT_DISK);
  }
}
