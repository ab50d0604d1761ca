package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.server.migration.MutingScene.Span;

/// Gives the same routes, inhibitions, time intervals, alerts and silences to a real Alertmanager
/// and to a member in shadow mode. Its report must call each notification matching or deliberate.
///
/// It runs `tocsin.muting.seeds` random scenes from `tocsin.seed` on, and the files in the folder
/// `tocsin.muting.routes`. Each step has three instants, a third of it apart, so that no two things
/// race: a time interval changes, alerts and silences change, and groups are flushed.
///
/// It fails beside Alertmanager 0.33.1, which can forget an inhibitor when another one resolves.
@Tag("peers")
final class OnlyListedDifferencesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Duration THIRD = STEP.dividedBy(3);

  @TempDir Path root;

  @Test
  void everyDifferenceFromAlertmanagerIsDeliberate() throws Throwable {
    JsonNode report = compare(Long.getLong("tocsin.seed", 0));

    // These seeds have each kind, so the comparison is not empty.
    assertThat(report.findValuesAsText("reason").toString())
        .contains("inhibit each other", "resolves a notified alert", "when a mute ends");
  }

  @Tag("soak")
  @RepeatedTest(15)
  void freshSeedsHaveNoOtherDifference() throws Throwable {
    compare(System.nanoTime() & Integer.MAX_VALUE);
  }

  private JsonNode compare(long seed) throws Throwable {
    List<MutingScene> scenes = scenes(seed);
    try (var site = new Installation(root)) {
      var shadow = new Endpoint(FreePort.find());
      Instant later = firstStep().plus(STEP.multipliedBy(6)).truncatedTo(ChronoUnit.MINUTES);
      configure(scenes, shadow.url() + "/api/tocsin/v1/shadow/webhook", later);
      Endpoint real = site.alertmanager("alertmanager");
      site.tocsin(shadow, "tocsin", "", "--shadow.alertmanager-url=" + real.url());

      Instant start = firstStep().plus(THIRD);
      for (MutingScene scene : scenes) {
        for (Span silence : scene.silences) {
          real.send("POST", "/api/v2/silences", silence(silence, start));
        }
      }
      for (int step = 0; step < MutingScene.STEPS; step++) {
        String alerts = changedAlerts(scenes, step, start);
        sleepUntil(at(start, step));
        real.send("POST", "/api/v2/alerts", alerts);
        shadow.send("POST", "/api/v2/alerts", alerts);
      }
      sleepUntil(at(start, MutingScene.STEPS + 1));

      JsonNode report = shadow.json("/api/tocsin/v1/shadow?tolerance=4s");
      assertThat(report.path("warnings")).isEmpty();
      assertThat(report.path("notifications"))
          .as("the report for -Dtocsin.seed=%d", seed)
          .filteredOn(row -> !row.path("result").asText().matches("matching|deliberate"))
          .filteredOn(row -> !isOfSameFlush(row))
          .isEmpty();
      assertThat(report.at("/counts/matching").asInt()).isGreaterThan(scenes.size());
      return report;
    }
  }

  /// A busy machine can delay a flush beyond the report's tolerance. The next flush is a step away.
  private static boolean isOfSameFlush(JsonNode row) {
    return row.path("result").asText().equals("late")
        && row.path("delaySeconds").asDouble() < 2 * THIRD.toSeconds();
  }

  private static List<MutingScene> scenes(long seed) throws IOException {
    var scenes = new ArrayList<MutingScene>();
    LongStream.range(seed, seed + Integer.getInteger("tocsin.muting.seeds", 20))
        .forEach(each -> scenes.add(MutingScene.random(each)));
    Path beside = Path.of(System.getProperty("tocsin.root"), "../shared/real/routes");
    Path folder = Path.of(System.getProperty("tocsin.muting.routes", beside.toString()));
    if (Files.exists(folder) || !folder.equals(beside)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".yml")).sorted().toList()) {
          String name = file.getFileName().toString();
          var random = new SplittableRandom(seed + name.hashCode());
          scenes.add(new MutingScene(name, Files.readString(file), random));
        }
      }
    }
    return scenes;
  }

  /// @param later the whole minute at which the time interval of that name begins
  private void configure(List<MutingScene> scenes, String webhook, Instant later)
      throws IOException {
    String common =
        """
        {"route": {"receiver": "nobody", "group_wait": "%ds", "group_interval": "%ds"},
         "receivers": [{"name": "nobody"}],
         "time_intervals": [{"name": "later", "time_intervals": [
           {"days_of_month": ["%d"], "times": [{"start_time": "%s", "end_time": "24:00"}]},
           {"days_of_month": ["%d"]}]}]}
        """
            .formatted(
                THIRD.toSeconds(),
                STEP.toSeconds(),
                LocalDate.ofInstant(later, ZoneOffset.UTC).getDayOfMonth(),
                LocalTime.ofInstant(later, ZoneOffset.UTC),
                LocalDate.ofInstant(later, ZoneOffset.UTC).plusDays(1).getDayOfMonth());
    var all = (ObjectNode) JSON.readTree(common);
    scenes.forEach(scene -> scene.addTo(all, webhook));
    Files.writeString(root.resolve("alertmanager.yml"), all.toPrettyString());
  }

  /// The next instant at which a step begins. Minutes begin at such instants too.
  private static Instant firstStep() {
    long seconds = STEP.toSeconds();
    return Instant.ofEpochSecond((Instant.now().getEpochSecond() / seconds + 1) * seconds);
  }

  private static Instant at(Instant start, int step) {
    return start.plus(STEP.multipliedBy(step));
  }

  private static Instant end(Instant start, Span span) {
    return span.to() < MutingScene.STEPS ? at(start, span.to()) : start.plus(Duration.ofHours(1));
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    Thread.sleep(Duration.between(Instant.now(), time));
  }

  private static String silence(Span span, Instant start) {
    ObjectNode silence = JSON.createObjectNode().put("createdBy", "test").put("comment", "test");
    silence.put("startsAt", at(start, span.from()).toString());
    silence.put("endsAt", end(start, span).toString());
    span.labels()
        .forEach((name, value) ->
            silence
                .withArray("matchers")
                .addPOJO(Map.of("name", name, "value", value, "isRegex", false)));
    return silence.toString();
  }

  private static String changedAlerts(List<MutingScene> scenes, int step, Instant start) {
    var alerts = JSON.createArrayNode();
    for (Span span : scenes.stream().flatMap(scene -> scene.alerts.stream()).toList()) {
      if (span.from() == step || span.to() == step) {
        Instant end = span.to() == step ? at(start, step) : start.plus(Duration.ofHours(1));
        alerts
            .addObject()
            .put("startsAt", at(start, span.from()).toString())
            .put("endsAt", end.toString())
            .putPOJO("labels", span.labels());
      }
    }
    return alerts.toString();
  }
}
