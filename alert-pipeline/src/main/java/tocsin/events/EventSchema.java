package tocsin.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
import tocsin.replica.Versioned;

/// The replicated map `events`.
public final class EventSchema implements MapSchema<EventKey, EventRecord> {
  private static final int VERSION = 1;

  /// For how long a resolution waits for an earlier trigger that another member has. Higher costs
  /// memory for each key; lower lets such an alert fire after a shorter partition.
  private static final Duration RETENTION = Duration.ofDays(1);

  @Override
  public String name() {
    return "events";
  }

  @Override
  public Codec<EventKey> keys() {
    return new Keys();
  }

  @Override
  public Codec<EventRecord> values() {
    return new Values();
  }

  @Override
  public Versioned<EventRecord> merge(Versioned<EventRecord> a, Versioned<EventRecord> b) {
    return new Versioned<>(
        a.value().merge(b.value()), Collections.max(List.of(a.stamp(), b.stamp())));
  }

  @Override
  public Instant expiresAt(EventKey key, EventRecord value) {
    return value.open().stream()
        .map(Trigger::until)
        .reduce(value.last(), Instants::later)
        .plus(RETENTION);
  }

  @Override
  public Duration longestAbsence() {
    return RETENTION;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  /// A sender's next event may go to any member, which must have seen this one to order them.
  @Override
  public boolean isReadAfterWrite() {
    return true;
  }

  private static final class Keys implements Codec<EventKey> {
    @Override
    public byte[] encode(EventKey key) {
      return new FieldWriter(VERSION).text(key.sender()).fixed(key.hash()).bytes();
    }

    @Override
    public EventKey decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var key = new EventKey(in.text(), in.fixed());
      in.end();
      return key;
    }
  }

  private static final class Values implements Codec<EventRecord> {
    @Override
    public byte[] encode(EventRecord value) {
      FieldWriter out = new FieldWriter(VERSION).number(value.triggers().size());
      new TreeMap<>(value.triggers())
          .forEach((member, trigger) -> {
            out.text(member).instant(trigger.at()).fixed(trigger.alert().bits());
            out.instant(trigger.from()).instant(trigger.until());
            write(out, trigger.origin(), origin -> writeOrigin(out, origin));
            out.flag(trigger.hasEnded());
          });
      write(out, value.resolution(), each -> out.instant(each.at()).text(each.reason()));
      write(out, value.reported(), each -> out.instant(each.start()).instant(each.end()));
      return out.bytes();
    }

    @Override
    public EventRecord decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var triggers = new TreeMap<String, Trigger>();
      for (int left = in.count(1); left > 0; left--) {
        triggers.put(
            in.text(),
            new Trigger(
                in.instant(),
                new Fingerprint(in.fixed()),
                in.instant(),
                in.instant(),
                read(in, () -> readOrigin(in)),
                in.flag()));
      }
      var value =
          new EventRecord(
              triggers,
              read(in, () -> new Resolution(in.instant(), in.text())),
              read(in, () -> new Span(in.instant(), in.instant())));
      in.end();
      return value;
    }

    private static void writeOrigin(FieldWriter out, WebhookOrigin origin) {
      write(out, origin.start(), out::instant);
      Repeats repeats = origin.repeats();
      out.fixed(origin.group()).fixed(origin.lineage()).number(repeats.gaps().size());
      repeats.gaps().forEach(gap -> out.number(gap.toMillis()));
      out.fixed(repeats.firing()).instant(repeats.lastAt());
    }

    private static WebhookOrigin readOrigin(FieldReader in) {
      Optional<Instant> start = read(in, in::instant);
      long group = in.fixed();
      long lineage = in.fixed();
      var gaps = new ArrayList<Duration>();
      for (int left = in.count(1); left > 0; left--) {
        gaps.add(Duration.ofMillis(in.number()));
      }
      return new WebhookOrigin(
          start, group, lineage, new Repeats(in.fixed(), in.instant(), List.copyOf(gaps)));
    }

    private static <T> void write(FieldWriter out, Optional<T> value, Consumer<T> fields) {
      out.flag(value.isPresent());
      value.ifPresent(fields);
    }

    private static <T> Optional<T> read(FieldReader in, Supplier<T> fields) {
      return in.flag() ? Optional.of(fields.get()) : Optional.empty();
    }
  }
}
