package tocsin.late.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `alert-holds`. The newest version of the alert wins, and then the last write,
/// because a member without a majority repeats its holds with their old update time.
public final class HoldSchema {
  private static final int VERSION = 4;

  /// As far as a rewind reaches.
  private static final Duration RETENTION = Duration.ofHours(4);

  public static final MapSchema<Fingerprint, Hold> MAP =
      MapSchema.of(
              "alert-holds",
              Sync.BACKGROUND,
              Codec.asText(Fingerprint::toString, Fingerprint::parse),
              Codec.of(VERSION, HoldSchema::write, HoldSchema::read))
          .expiring((_, hold) ->
              hold.writtenAt().plus(hold.gaps().isEmpty() ? Holds.VALIDITY : RETENTION))
          .greatestBy(Comparator.comparing(Hold::updatedAt));

  /// An alert that has ended on the samples so far, and whose resolution waits for late ones.
  ///
  /// @param end the end that it would get; empty once it fires again
  /// @param updatedAt the update time of the alert's version that said so
  /// @param gaps the times in which it did not fire, although its receivers may know it as one
  ///   incident; oldest first
  public record Hold(
      Optional<Instant> end, Instant updatedAt, Instant writtenAt, List<Period> gaps) {
    /// Copies the list.
    public Hold {
      gaps = List.copyOf(gaps);
    }
  }

  private HoldSchema() {}

  private static void write(FieldWriter out, Hold hold) {
    out.optional(hold.end(), out::instant).instant(hold.updatedAt()).instant(hold.writtenAt());
    out.list(hold.gaps(), each -> out.instant(each.start()).instant(each.end()));
  }

  private static Hold read(FieldReader in) {
    var hold =
        new Hold(
            in.optional(in::instant),
            in.instant(),
            in.instant(),
            in.version() < 3 ? List.of() : in.list(() -> new Period(in.instant(), in.instant())));
    // Earlier versions end with fields that are no longer used.
    if (in.version() < VERSION) {
      in.skipRest();
    }
    return hold;
  }
}
