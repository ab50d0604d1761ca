package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Schedule;
import tocsin.oncall.Step;
import tocsin.yaml.Problems;

final class OnCallReaderTest {
  private static final String FILE =
      """
      on_call:
        people: {ana: {notify: [{receiver: push}]}}
        schedules:
          db:
            fallback: lead
            rotations: [{people: [ana], start: '2027-03-22T09:00', length: 1w}]
      outbox:
        receivers:
          pager: {escalations: [{schedule: db, next: true, after: 0s, every: 5m}]}
      """;

  private final Problems problems = new Problems();

  private OnCallConfig read(String text) {
    Settings read = Settings.read(Path.of("tocsin.yml"), text, problems);
    read.outgoing().names().accept(Set.of("push", "lead", "pager"));
    return read.onCall();
  }

  @Test
  void readsSchedulesAndSteps() {
    OnCallConfig config = read(FILE);
    assertThat(problems.report()).isEmpty();
    assertThat(config.schedules()).containsOnlyKeys("db");
    assertThat(config.steps().get("pager"))
        .containsExactly(
            new Step(
                new Step.ToSchedule("db", true),
                Duration.ZERO,
                Optional.of(Duration.ofMinutes(5))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "receiver: push|receiver: gone|2|undefined receiver",
        "fallback: lead|calendar: x|5|calendar",
        "[ana]|[anna]|6|undefined person",
        "fallback: lead|calendar: {url: x}|5|expected a URL",
        "{ana: {|{Bo: {}, ana: {aliases: [bo],|2|also names Bo",
        "09:00|09:00Z|6|without a zone",
        "schedule: db|schedule: web|9|undefined schedule",
        "every: 5m|every: 5s|9|expected 1m",
        "schedule: db|receiver: lead|9|only to a step with a schedule"
      })
  void refusesAMistakeWithItsLine(String right, String wrong, int line, String message) {
    read(FILE.replace(right, wrong));
    assertThat(problems.all())
        .anyMatch(each -> each.line() == line && each.toString().contains(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "labels: {a: b}|longest time",
        "timeout: 0s|expected 1s",
        "timeout: 1h, token: short|at least 16",
        "timeout: 1h, labels: {heartbeat: x}|set by Tocsin",
        "timeout: 1h, matchers: []|at least one"
      })
  void refusesAnInvalidHeartbeat(String settings, String message) {
    read("on_call:\n  heartbeats:\n    job: {" + settings + "}");
    assertThat(problems.all())
        .anyMatch(each -> each.line() == 3 && each.toString().contains(message));
  }

  @Test
  void readsNotices() {
    OnCallConfig config =
        read(
            FILE.replace(
                "fallback: lead",
                "fallback: lead\n" + "      notices: {changes: true, labels: {team: db}}"));
    assertThat(config.schedules().get("db").reporting())
        .isEqualTo(new Schedule.Reporting(true, true, Labels.of(Map.of("team", "db"))));
  }

  @Test
  void aStartMayHaveASpace() {
    var expected = read(FILE).schedules();
    for (String start : List.of("2027-03-22 09:00", "2027-03-22 9:00", "2027-03-22 09:00:00")) {
      assertThat(read(FILE.replace("'2027-03-22T09:00'", start)).schedules()).isEqualTo(expected);
    }
  }

  @Test
  void aNightShiftGetsAdvice() {
    read(
        FILE.replace(
            "1w",
            "1w, time_intervals: [{times: [{start_time: '18:00', end_time:" + " '09:00'}]}]"));

    assertThat(problems.report())
        .contains(
            "[{start_time: '18:00', end_time: '24:00'}, {start_time: '00:00', end_time:"
                + " '09:00'}]");
  }

  @ParameterizedTest
  @CsvSource({"200,true", "201,false"})
  void aHeartbeatsNameMayBeAsLongAsInOpsgenie(int length, boolean valid) {
    read("on_call: {heartbeats: {" + "a".repeat(length) + ": {timeout: 1h}}}");

    assertThat(problems.isEmpty()).isEqualTo(valid);
  }
}
