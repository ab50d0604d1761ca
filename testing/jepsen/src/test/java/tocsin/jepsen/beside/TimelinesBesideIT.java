package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Compares notifications with Alertmanager's for random routes, inhibition, silences and alert
/// timelines.
///
/// Events fall on whole seconds and flushes between them, so small delays do not matter. A seed
/// fails only if it differs twice. New alerts precede resolutions, because Debian's Alertmanager
/// keeps an empty group's timer and 0.34 does not.
///
/// Tocsin leaves out the resolutions of muted alerts here, as Alertmanager does, so that all
/// notifications must be equal. `MutingScenarioTest` has a model for its default.
///
/// `-Dtimelines=N` runs more seeds, and `-Dtimelines.seed=S` sets the first.
@Tag("peers")
@Jvms(1)
class TimelinesBesideIT {
  private static final int FIRING_SECONDS = 9;
  private static final int ENDING_SECONDS = 7;

  private @TempDir Path folder;

  static LongStream seeds() {
    long first = Long.getLong("timelines.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("timelines", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void notificationsAreEqual(long seed) throws IOException {
    String before = difference(seed);
    if (!before.isEmpty()) {
      assertThat(difference(seed))
          .as("seed %s, the second time; the first time: %s", seed, before)
          .isEmpty();
    }
  }

  /// The differences for one seed; empty if there are none.
  private String difference(long seed) throws IOException {
    var random = new Random(seed);
    String config = new RandomConfig(random).text();
    Path run = Files.createTempDirectory(folder, "run");
    String ofTocsin = "{\"global\":{\"send_resolved_when_muted\":false}," + config.substring(1);
    try (var pair = new Pair(run, config, ofTocsin)) {
      run(pair, timeline(random));
      Waiting.pause(Duration.ofSeconds(5));
      var ours = pair.tocsin().sink().byGroup();
      var theirs = pair.alertmanager().sink().byGroup();
      return ours.equals(theirs)
          ? ""
          : "%s%nTocsin: %s%nAlertmanager: %s".formatted(config, ours, theirs);
    }
  }

  /// A request on a whole second.
  private record Step(int second, String path, Body body) {}

  /// Times are relative to the moment a body is sent.
  private interface Body {
    String at(Instant now);
  }

  private static List<Step> timeline(Random random) {
    var steps = new ArrayList<Step>();
    var known = new ArrayList<String>();
    for (int second = 0; second < FIRING_SECONDS; second++) {
      double what = random.nextDouble();
      if (what < 0.6 || known.isEmpty()) {
        steps.add(new Step(second, "/api/v2/alerts", fire(random, second, known)));
      } else if (what < 0.8) {
        steps.add(new Step(second, "/api/v2/silences", silence(random)));
      }
    }
    for (int second = FIRING_SECONDS; second < FIRING_SECONDS + ENDING_SECONDS; second++) {
      String labels = known.get(random.nextInt(known.size()));
      steps.add(
          new Step(
              second,
              "/api/v2/alerts",
              now -> "[{\"labels\":%s,\"endsAt\":\"%s\"}]".formatted(labels, now.minusMillis(1))));
    }
    return steps;
  }

  private static Body fire(Random random, int second, List<String> known) {
    var alerts = new ArrayList<String>();
    int count = 1 + random.nextInt(3);
    for (int i = 0; i < count; i++) {
      String labels = labels(random);
      known.add(labels);
      alerts.add("{\"labels\":" + labels + ",\"annotations\":{\"second\":\"" + second + "\"}");
    }
    boolean ends = random.nextInt(4) == 0;
    int after = FIRING_SECONDS - second + 1;
    return now -> {
      String end = ends ? ",\"endsAt\":\"" + now.plusSeconds(after) + "\"}" : "}";
      return "[" + String.join(end + ",", alerts) + end + "]";
    };
  }

  private static String labels(Random random) {
    var text = new StringBuilder("{\"alertname\":\"").append("XY".charAt(random.nextInt(2)));
    text.append("\",\"instance\":\"").append(random.nextInt(3)).append('"');
    for (String name : List.of("job", "sev", "team")) {
      if (random.nextInt(10) < 6) {
        text.append(",\"%s\":\"%s\"".formatted(name, "abc".charAt(random.nextInt(3))));
      }
    }
    return text.append('}').toString();
  }

  private static Body silence(Random random) {
    String value = Integer.toString(random.nextInt(3));
    int length = random.nextBoolean() ? 3 : 60;
    return now ->
        """
        {"matchers":[{"name":"instance","value":"%s","isRegex":false}],
        "startsAt":"%s","endsAt":"%s","createdBy":"","comment":""}
        """
            .formatted(value, now, now.plusSeconds(length));
  }

  private static void run(Pair pair, List<Step> steps) {
    Instant begin = Instant.now().plusMillis(500);
    for (Step step : steps) {
      Instant due = begin.plusSeconds(step.second());
      Duration left = Duration.between(Instant.now(), due);
      if (left.isPositive()) {
        Waiting.pause(left);
      }
      String body = step.body().at(due);
      pair.both().forEach(side -> Http.post(side.uri(step.path()), body).required());
    }
  }
}
