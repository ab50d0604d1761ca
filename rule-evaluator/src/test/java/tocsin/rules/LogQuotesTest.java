package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogExpression;
import tocsin.rules.group.LogsFunction;

/// When the function `logs` queries, and what alerts then carry.
class LogQuotesTest implements LogExpression {
  private final World world = new World();
  private final List<String> queries = new ArrayList<>();
  private List<String> lines = List.of("first", "second");
  private int services = 1;
  private double count = 1;
  private boolean failing;

  LogQuotesTest() {
    world.expressions = _ -> this;
    world.templates =
        (text, data) ->
            text.equals("{{ logs }}")
                ? LogsFunction.current().lines(data.labels().get("service"), 50)
                : Double.toString(data.value());
    restart();
  }

  private void restart() {
    world.restart();
    world.run(
        """
        groups:
        - name: g
          rules:
          - {alert: A, expr: e, for: 1m, annotations: {lines: '{{ logs }}', count: '{{ $value }} logs'}}
        """);
  }

  @Override
  public String canonical() {
    return "e";
  }

  @Override
  public List<Sample> evaluate(long at) {
    return IntStream.range(0, services)
        .mapToObj(i -> new Sample(Labels.of("service", "s" + i), at, count))
        .toList();
  }

  @Override
  public List<String> lines(String query, Instant from, Instant to, int limit, Duration timeout)
      throws EvaluationException {
    queries.add(query + " " + Duration.between(from, to) + " " + limit + " " + timeout);
    if (failing) {
      throw new EvaluationException("status 503");
    }
    return lines;
  }

  private void pass(int minutes) {
    world.loop.advance(Duration.ofMinutes(minutes));
  }

  private String lastSent(String annotation) {
    return world.alerts.getLast().annotations().get(annotation);
  }

  @Test
  void linesAreFetchedOnceForEachIncidentAndOutliveARestart() {
    pass(3);
    lines = List.of("third");
    count = 2;
    restart();
    pass(5);
    assertThat(queries).containsExactly("s0 PT5M 10 PT2S");
    assertThat(world.alerts)
        .allMatch(alert -> alert.annotations().get("lines").equals("first\nsecond"));
    assertThat(lastSent("count")).isEqualTo("2.0");

    services = 0;
    pass(1);
    services = 1;
    pass(3);
    assertThat(queries).hasSize(2);
    assertThat(lastSent("lines")).isEqualTo("third");
  }

  @Test
  void onlyTwentyAlertsOfAnEvaluationGetLines() {
    services = 25;
    pass(5);
    assertThat(queries).hasSize(20);
    assertThat(world.alerts.stream().map(alert -> alert.labels()).distinct()).hasSize(25);
  }

  @Test
  void aFailureLeavesTheTextEmpty() {
    failing = true;
    pass(5);
    assertThat(queries).hasSize(1);
    assertThat(lastSent("lines")).isEmpty();
    assertThat(world.groups().getFirst().rules().getFirst().lastError()).isEmpty();
  }

  @Test
  void linesAreShortAndHaveNoMarkup() {
    lines =
        List.of(
            "€".repeat(400), "a\nb\u001b[2J", "<!here> @everyone [x](y) ```", "<b> a@b.c {{ . }}");
    pass(3);
    assertThat(lastSent("lines").replace('\u200b', '~').lines())
        .containsExactly(
            "€".repeat(333), "a b [2J", "<~!here> @~everyone [x]~(y) `~`~`", "<b> a@b.c {{ . }}");
  }
}
