package tocsin.late.hidden;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tocsin.labels.Fingerprint;
import tocsin.late.hidden.Occurrences.Occurrence;
import tocsin.late.hold.HoldSchema;
import tocsin.late.hold.Period;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `unnotified-incidents`.
public final class OccurrenceSchema {
  private static final Codec<Occurrences> VALUES =
      Codec.of(1, OccurrenceSchema::write, OccurrenceSchema::read);

  private OccurrenceSchema() {}

  /// Keeps an entry for `retention` after its last change.
  public static MapSchema<Fingerprint, Occurrences> of(Duration retention) {
    return MapSchema.of("unnotified-incidents", Sync.BACKGROUND, HoldSchema.MAP.keys(), VALUES)
        .expiring((_, value) -> value.writtenAt().plus(retention))
        .joinedBy(Occurrences::merge)
        .with(Trait.PERISHABLE);
  }

  private static void write(FieldWriter out, Occurrences value) {
    out.list(
        value.sent(),
        each ->
            out.instant(each.time().start())
                .instant(each.time().end())
                .list(new TreeSet<>(each.unnotified()), out::text));
    out.list(value.rewound().incidents(), each -> out.instant(each.start()).instant(each.end()));
    out.instant(value.rewound().through()).instant(value.writtenAt());
  }

  private static Occurrences read(FieldReader in) {
    List<Occurrence> sent =
        in.list(() ->
            new Occurrence(new Period(in.instant(), in.instant()), Set.copyOf(in.list(in::text))));
    List<Period> incidents = in.list(() -> new Period(in.instant(), in.instant()));
    return new Occurrences(sent, new Occurrences.Rewound(in.instant(), incidents), in.instant());
  }
}
