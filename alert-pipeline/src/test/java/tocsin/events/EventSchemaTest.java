package tocsin.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tocsin.events.EventRecord.Resolution;
import tocsin.events.EventRecord.Span;
import tocsin.events.EventRecord.Trigger;
import tocsin.events.WebhookOrigin.Repeats;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;

/// The merge and the encoding of the map `events`.
class EventSchemaTest {
  private final Random random = new Random(1);

  /// Few values, so that times are often equal.
  private Instant time() {
    return Instant.ofEpochSecond(1_800_000_000L + 3L * random.nextInt(5));
  }

  private <T> Optional<T> maybe(T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  private EventRecord record() {
    EventRecord record = EventRecord.NONE;
    for (int left = random.nextInt(4); left > 0; left--) {
      var repeats = new Repeats(random.nextLong(), time(), List.of(Duration.ofMillis(left)));
      var origin = new WebhookOrigin(maybe(time()), random.nextLong(), random.nextLong(), repeats);
      var trigger = new Trigger(time(), new Fingerprint(left), time(), maybe(origin), false);
      record =
          random.nextBoolean()
              ? record.triggered("member-" + random.nextInt(3), trigger)
              : record.resolved(new Resolution(time(), "" + left), maybe(new Span(time(), time())));
      record = random.nextInt(4) == 0 ? record.expiringBy(time()) : record;
    }
    return record;
  }

  @Test
  void mergingIsCommutativeAssociativeAndIdempotent() {
    for (int i = 0; i < 2_000; i++) {
      EventRecord a = record();
      EventRecord b = record();
      EventRecord c = record();
      assertThat(a.merge(b)).isEqualTo(b.merge(a));
      assertThat(a.merge(b).merge(c)).isEqualTo(a.merge(b.merge(c)));
      assertThat(a.merge(a)).isEqualTo(a);
    }
  }

  @Test
  void keysAndRecordsAreDecodedAsTheyWereEncoded() {
    var schema = EventSchema.MAP;
    EventKey key = EventKey.of("uptime", "shop");
    assertThat(schema.keys().decode(schema.keys().encode(key))).isEqualTo(key);
    Codec<EventRecord> codec = schema.values();
    for (int i = 0; i < 500; i++) {
      EventRecord record = record().merge(record());
      assertThat(codec.decode(codec.encode(record))).isEqualTo(record);
    }
  }
}
