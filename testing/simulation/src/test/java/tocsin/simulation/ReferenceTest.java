package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.rules.Oracle;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;

final class ReferenceTest {
  private final List<RuleGroupSpec> groups =
      SimSetup.configuration(
              "{route: {receiver: r}, receivers: [{name: r}]}",
              "{}",
              "groups: [{name: g, rules: [{record: 'a:load', expr: load}]}]")
          .rules();
  private final Instant at =
      groups.getFirst().slotAtOrAfter(Instant.EPOCH.plusSeconds(600), Duration.ofSeconds(15));
  private final Instant end = at.plusSeconds(1);

  /// An evaluation reads the value 1 if it misses the last sample, and otherwise 2.
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "jitter, 20, true, 1, true",
    "jitter that it has seen, 20, true, 2, true",
    "a value that it cannot have read, 20, true, 3, false",
    "a punctual sample, 3, true, 1, false",
    "a backlog, 40, true, 1, false",
    "a time without jitter, 20, false, 1, false"
  })
  void onlyJitterExplainsAMissedSample(
      String what, long late, boolean inPeriod, double recorded, boolean allowed) {
    Sample last = load(at, 2);
    Instant from = inPeriod ? at.minusSeconds(5) : at.plusSeconds(5);
    Map<Labels, NavigableMap<Long, Double>> record =
        Map.of(
            Labels.of(Labels.METRIC_NAME, "a:load"),
            new TreeMap<>(Map.of(at.toEpochMilli(), recorded)));
    var complete =
        new Reference(
            seen -> new Oracle(groups, seen, at, end),
            new TreeMap<>(Map.of(Instant.MIN, List.of(load(at.minusSeconds(15), 1), last))));

    Reference found =
        complete.allowing(
            List.of(new Reference.Jitter(from, at.plusSeconds(60), Duration.ofSeconds(5))),
            List.of(new SimSender.Accepted(at.plusSeconds(late), "a", List.of(last))),
            List.of(record),
            end);

    assertThat(found.oracle().differences(record, end).isEmpty()).as(what).isEqualTo(allowed);
  }

  private static Sample load(Instant time, double value) {
    return new Sample(Labels.of(Labels.METRIC_NAME, "load"), time.toEpochMilli(), value);
  }
}
