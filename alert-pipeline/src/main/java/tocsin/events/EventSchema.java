package tocsin.events;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.duration.Instants;
import tocsin.events.EventRecord.Resolution;
import tocsin.events.EventRecord.Span;
import tocsin.events.EventRecord.Trigger;
import tocsin.events.WebhookOrigin.Repeats;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `events`.
public final class EventSchema {
  /// For how long a resolution waits for an earlier trigger that another member has. Higher costs
  /// memory for each key; lower lets such an alert fire after a shorter partition.
  private static final Duration RETENTION = Duration.ofDays(1);

  private static final Codec<EventKey> KEYS =
      Codec.of(
          1,
          (out, key) -> out.text(key.sender()).fixed(key.hash()),
          in -> new EventKey(in.text(), in.fixed()));

  /// A sender's next event may go to any member, which must have seen this one to order them.
  public static final MapSchema<EventKey, EventRecord> MAP =
      MapSchema.of(
              "events", Sync.BACKGROUND, KEYS, Codec.of(1, EventSchema::write, EventSchema::read))
          .expiring((_, value) ->
              value.open().stream()
                  .map(Trigger::until)
                  .reduce(value.last(), Instants::later)
                  .plus(RETENTION))
          .joinedBy(EventRecord::merge)
          .survivingAbsenceOf(RETENTION)
          .with(Trait.READ_AFTER_WRITE);

  private EventSchema() {}

  private static void write(FieldWriter out, EventRecord value) {
    out.map(
        value.triggers(),
        (member, trigger) -> {
          out.text(member).instant(trigger.at()).fingerprint(trigger.alert());
          out.instant(Instant.EPOCH).instant(trigger.until());
          out.optional(trigger.origin(), origin -> writeOrigin(out, origin))
              .flag(trigger.hasEnded());
        });
    out.optional(value.resolution(), each -> out.instant(each.at()).text(each.reason()));
    out.optional(value.reported(), each -> out.instant(each.start()).instant(each.end()));
  }

  private static EventRecord read(FieldReader in) {
    return new EventRecord(
        new TreeMap<>(in.map(in::text, () -> readTrigger(in))),
        in.optional(() -> new Resolution(in.instant(), in.text())),
        in.optional(() -> new Span(in.instant(), in.instant())));
  }

  private static Trigger readTrigger(FieldReader in) {
    Instant at = in.instant();
    Fingerprint alert = in.fingerprint();
    var _ = in.instant(); // release 0.9.0 delayed some alerts until this time
    return new Trigger(at, alert, in.instant(), in.optional(() -> readOrigin(in)), in.flag());
  }

  private static void writeOrigin(FieldWriter out, WebhookOrigin origin) {
    Repeats repeats = origin.repeats();
    out.optional(origin.start(), out::instant).fixed(origin.group()).fixed(origin.lineage());
    out.list(repeats.gaps(), gap -> out.number(gap.toMillis()));
    out.fixed(repeats.firing()).instant(repeats.lastAt());
  }

  private static WebhookOrigin readOrigin(FieldReader in) {
    Optional<Instant> start = in.optional(in::instant);
    long group = in.fixed();
    long lineage = in.fixed();
    List<Duration> gaps = in.list(() -> Duration.ofMillis(in.number()));
    return new WebhookOrigin(start, group, lineage, new Repeats(in.fixed(), in.instant(), gaps));
  }
}
