package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.promql.eval.QueryException;
import tocsin.promql.value.StaleMarker;
import tocsin.server.cli.CliRun;
import tocsin.server.cli.rules.RulesBeside.Input;

/// Compares `ALERTS` and `ALERTS_FOR_STATE` with Prometheus over an hour of random data. Tocsin's
/// results become the expectations of a unit test that promtool runs.
class AlertSeriesBesideTest {
  private static final int INSTANCES = 6;
  private static final List<String> ASKED =
      List.of("ALERTS", "ALERTS_FOR_STATE", "alerts:count", "job:load:max");

  @TempDir Path folder;

  private static Input random(int instance, Random random) {
    var values = new double[RulesBeside.MINUTES + 1];
    double value = random.nextInt(10);
    int since = 0;
    for (int i = 0; i < values.length; i++) {
      int roll = random.nextInt(100);
      // Prometheus 2 and 3 differ on a sample that is exactly five minutes old.
      boolean ends = Double.isNaN(value) && i - since > 2;
      if (roll < 25 || ends) {
        value = random.nextInt(10);
        since = i;
      } else if (roll < 32) {
        since = Double.isNaN(value) ? since : i;
        value = Double.NaN;
      } else if (roll < 35) {
        since = Double.isNaN(value) ? since : i;
        value = StaleMarker.VALUE;
      }
      values[i] = value;
    }
    return new Input(
        Labels.of(
            "__name__",
            "load",
            "instance",
            "i" + instance,
            "job",
            instance % 2 == 0 ? "even" : "odd"),
        values);
  }

  private static List<Input> inputs(Random random) {
    var inputs = new ArrayList<Input>();
    for (int i = 0; i < INSTANCES; i++) {
      inputs.add(random(i, random));
    }
    return inputs;
  }

  private static String rules(Random random) {
    return """
    groups:
    - name: g
      rules:
      - record: job:load:max
        expr: max by (job) (load)
      - alert: High
        expr: load > 5
        for: %dm
        keep_firing_for: %dm
        labels: {severity: page, on: '{{ $labels.instance }}'}
      - alert: Changing
        expr: load > 3
        for: %dm
        labels: {level: '{{ if gt $value 7.0 }}high{{ else }}low{{ end }}'}
      - alert: JobHigh
        expr: job:load:max > 8
        for: %dm
      - alert: Gone
        expr: absent(load{instance="i0"})
        for: 1m
        labels: {instance: ''}
    - name: h
      rules:
      - record: alerts:count
        expr: count by (alertname, alertstate) (ALERTS)
      - alert: Many
        expr: count(ALERTS{alertstate="firing",alertname!="Many"}) > 3
        keep_firing_for: %dm
    """
        .formatted(
            random.nextInt(6),
            random.nextInt(6),
            random.nextInt(4),
            1 + random.nextInt(3),
            1 + random.nextInt(4));
  }

  private RulesBeside run(long seed) throws IOException, QueryException {
    var random = new Random(seed);
    var beside = new RulesBeside(folder, Duration.ofMinutes(1));
    String rules = rules(random);
    assertThat(beside.run(rules, inputs(random), ASKED)).isEmpty();
    return beside;
  }

  private static String start(String output) {
    return output.substring(0, Math.min(output.length(), 4_000));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("peers")
  void theSeriesOfAlertsAreThoseOfPrometheus(long seed) throws Exception {
    RulesBeside beside = run(seed);
    assertThat(Files.readString(beside.tests()))
        .contains("alertstate=\"firing\"", "alertstate=\"pending\"");
    assertThat(beside.promtool()).as(start(beside.output())).isZero();
    assertThat(CliRun.of("test", "rules", beside.tests().toString()).status()).isZero();
  }

  @Test
  @Tag("peers")
  void aDifferenceWouldBeSeen() throws Exception {
    RulesBeside beside = run(1);
    String text = Files.readString(beside.tests());
    int at = text.lastIndexOf("alertstate=\"firing\"");
    Files.writeString(
        beside.tests(), text.substring(0, at) + text.substring(at).replaceFirst("firing", "gone"));
    assertThat(beside.promtool()).isNotZero();
  }
}
