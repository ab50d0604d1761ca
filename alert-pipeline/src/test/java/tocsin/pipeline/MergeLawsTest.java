package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.dispatch.GroupSchema;
import tocsin.dispatch.GroupState;
import tocsin.incident.continuity.UptimeSchema;
import tocsin.inhibit.ChoiceSchema;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.late.hidden.ExemptionSchema;
import tocsin.late.hidden.OccurrenceSchema;
import tocsin.late.hidden.Occurrences;
import tocsin.late.hidden.Recheck;
import tocsin.late.hidden.RecheckSchema;
import tocsin.late.hold.HoldSchema;
import tocsin.late.hold.Period;
import tocsin.late.missed.BacklogEntry;
import tocsin.late.missed.BacklogSchema;
import tocsin.notify.Claim;
import tocsin.notify.ClaimSchema;
import tocsin.notify.Muting;
import tocsin.outbox.IntegrationId;
import tocsin.receipt.Receipt;
import tocsin.receipt.ReceiptSchema;
import tocsin.receipt.Ticket;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSchema;
import tocsin.silence.RecurringSilence;
import tocsin.silence.SilenceWindows;
import tocsin.timeinterval.TimeInterval;

/// The merges of leases, group timers, recurring silences and missed incidents are commutative,
/// associative and idempotent. Values come from small ranges, so that ties in every field are
/// common.
final class MergeLawsTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void leases() {
    check(
        ClaimSchema.MAP,
        () ->
            new Claim(
                random.nextInt(2),
                random.nextInt(2),
                member(),
                time(),
                Set.of(new Fingerprint(random.nextInt(2)))));
  }

  @Test
  void groupTimers() {
    check(GroupSchema.MAP, () -> new GroupState(random.nextInt(3), time(), random.nextBoolean()));
  }

  @Test
  void recurringSilences() {
    var always = new SilenceWindows(List.of(TimeInterval.ALWAYS));
    check(
        RecurringSchema.MAP,
        () ->
            new RecurringEntry(
                new RecurringSilence(
                    "name", List.of(Matcher.equal("job", "db")), always, member(), "why"),
                List.of(RecurringEntry.Status.values()).get(random.nextInt(3)),
                random.nextInt(2),
                time(),
                time()));
  }

  @Test
  void missedIncidents() {
    Instant start = Instant.EPOCH;
    var skip = BacklogEntry.Skip.muted(Muting.Cause.SILENCE, List.of("id"), "silenced by id");
    var schema = BacklogSchema.of(Duration.ZERO);
    Supplier<BacklogEntry> entries =
        () ->
            new BacklogEntry(
                new Alert(Labels.of("a", "b"), Labels.EMPTY, start, time(), time(), "", false),
                List.of(BacklogEntry.Phase.values()).get(random.nextInt(3)),
                time(),
                member(),
                Map.of(member(), random.nextBoolean() ? skip : BacklogEntry.Skip.NOTIFIED));
    check(schema, entries);
    BacklogEntry entry = entries.get();
    assertThat(schema.values().decode(schema.values().encode(entry))).isEqualTo(entry);
  }

  @Test
  void holds() {
    var schema = HoldSchema.MAP;
    Supplier<HoldSchema.Hold> holds =
        () ->
            new HoldSchema.Hold(
                random.nextBoolean() ? Optional.of(time()) : Optional.empty(),
                time(),
                time(),
                List.of(new Period(time(), time())));
    HoldSchema.Hold hold = holds.get();
    assertThat(schema.values().decode(schema.values().encode(hold))).isEqualTo(hold);
    var earlier = new HoldSchema.Hold(Optional.empty(), Instant.EPOCH, Instant.EPOCH, List.of());
    for (int version : List.of(1, 2)) {
      var out = new FieldWriter(version).flag(false).instant(Instant.EPOCH).instant(Instant.EPOCH);
      assertThat(schema.values().decode((version == 2 ? out.flag(true) : out).bytes()))
          .isEqualTo(earlier);
    }
    FieldWriter third =
        new FieldWriter(3).flag(false).instant(Instant.EPOCH).instant(Instant.EPOCH);
    assertThat(schema.values().decode(third.number(0).number(1).text("a route").bytes()))
        .isEqualTo(earlier);
    check(schema, holds);
  }

  @Test
  void occurrences() {
    var schema = OccurrenceSchema.of(Duration.ZERO);
    Supplier<Period> periods = () -> new Period(time().plusSeconds(random.nextInt(9)), time());
    Supplier<Occurrences> entries =
        () ->
            new Occurrences(
                Stream.generate(periods)
                    .limit(random.nextInt(15))
                    .map(each -> new Occurrences.Occurrence(each, Set.of(member(), "c")))
                    .toList(),
                new Occurrences.Rewound(time(), List.of(periods.get())),
                time());
    Occurrences entry = entries.get();
    assertThat(schema.values().decode(schema.values().encode(entry))).isEqualTo(entry);
    check(schema, entries);
  }

  @Test
  void exemptions() {
    var schema = ExemptionSchema.MAP;
    var exemption = new ExemptionSchema.Exemption(time(), List.of(member(), member()), time());
    assertThat(schema.values().decode(schema.values().encode(exemption))).isEqualTo(exemption);
    check(schema, () -> exemption);
  }

  @Test
  void cycleChoices() {
    var schema = ChoiceSchema.MAP;
    var choice = new ChoiceSchema.Choice(time(), time());
    assertThat(schema.values().decode(schema.values().encode(choice))).isEqualTo(choice);
    check(schema, () -> new ChoiceSchema.Choice(time(), time()));
  }

  @Test
  void rechecks() {
    var schema = RecheckSchema.of(Duration.ZERO);
    List<Period> doubted = List.of(new Period(time(), time()));
    var recheck = new Recheck(Labels.of("site", "Zürich"), doubted, Instant.MAX, time());
    assertThat(schema.values().decode(schema.values().encode(recheck))).isEqualTo(recheck);
    check(schema, () -> recheck);
  }

  @Test
  void uptime() {
    var schema = UptimeSchema.MAP;
    var restored = new UptimeSchema.Period(time(), Optional.of(time()));
    assertThat(schema.values().decode(schema.values().encode(restored))).isEqualTo(restored);
    check(
        schema,
        () ->
            new UptimeSchema.Period(
                time(), random.nextBoolean() ? Optional.of(time()) : Optional.empty()));
  }

  @Test
  void receipts() {
    var schema = ReceiptSchema.MAP;
    List<Receipt.State> states = List.of(Receipt.State.values());
    Supplier<Receipt> receipts =
        () ->
            new Receipt(
                new IntegrationId("ana", "twilio", 1),
                new Ticket("CA1", member()),
                member(),
                time(),
                Map.of(
                    "a",
                    Set.of(new Fingerprint(random.nextInt(2))),
                    "b",
                    Set.of(new Fingerprint(-1), new Fingerprint(7))),
                time(),
                states.get(random.nextInt(states.size())),
                member());
    Receipt receipt = receipts.get();
    assertThat(schema.values().decode(schema.values().encode(receipt))).isEqualTo(receipt);
    check(schema, receipts);
  }

  private <V> void check(MapSchema<?, V> schema, Supplier<V> values) {
    Supplier<Versioned<V>> entries =
        () -> new Versioned<>(values.get(), new Stamp(random.nextInt(2), member()));
    for (int i = 0; i < 3_000; i++) {
      Versioned<V> a = entries.get();
      Versioned<V> b = entries.get();
      Versioned<V> c = entries.get();
      assertThat(schema.merge(a, b)).isEqualTo(schema.merge(b, a));
      assertThat(schema.merge(schema.merge(a, b), c))
          .isEqualTo(schema.merge(a, schema.merge(b, c)));
      assertThat(schema.merge(a, a)).isEqualTo(a);
    }
  }

  private String member() {
    return random.nextBoolean() ? "a" : "b";
  }

  private Instant time() {
    return Instant.ofEpochSecond(random.nextInt(2));
  }
}
