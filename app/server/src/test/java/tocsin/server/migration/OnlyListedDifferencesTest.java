package tocsin.server.migration;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.migration.MutingScene.RELOAD;
import static tocsin.testkit.Await.eventually;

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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.server.migration.MutingScene.Span;

/// Gives the same routes, inhibitions, time intervals, alerts, silences and reload to a real
/// Alertmanager and to a member in shadow mode. Its report must call each notification matching or
/// deliberate. One such pair runs with Debian stable's Alertmanager, and one with the current one.
///
/// It runs `tocsin.muting.seeds` random scenes from `tocsin.seed` on, and the files in the folder
/// `tocsin.muting.routes`. Each step has three instants, a third of it apart, so that no two things
/// race: a time interval changes, alerts and silences change, and groups are flushed.
@Tag("peers")
final class OnlyListedDifferencesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String WEBHOOK = "/api/tocsin/v1/shadow/webhook";
  static final Duration STEP = Duration.ofSeconds(15);
  static final Duration THIRD = STEP.dividedBy(3);
  static final List<String> ALERTMANAGERS =
      List.of(
          System.getProperty("tocsin.alertmanager", "prometheus-alertmanager"),
          System.getProperty("tocsin.alertmanager.current", "current-alertmanager"));

  /// A repeat is due at the second flush before the reload, and at the third after it. The interval
  /// counts from the end of a send, which may thus take two thirds of a step.
  private static final Duration REPEAT = STEP.plus(THIRD);

  private static final Duration RELOADED_REPEAT = REPEAT.plus(STEP);

  /// The scene that stays unmuted during the reload. Nothing is due for it in that step.
  private static final String STEADY = "steady";

  /// The scene whose route only the reloaded file has.
  private static final String ADDED = "added";

  @TempDir Path root;

  /// @param start the instant at which the first alerts were posted
  /// @param rows the report's, oldest first
  private record Run(String version, Instant start, List<JsonNode> rows) {
    int step(JsonNode row) {
      // The report cuts times to seconds, and groups are flushed a third into their step.
      return (int) Duration.between(start, Instant.parse(row.path("at").asText())).dividedBy(STEP);
    }

    /// The rows of a scene's group, as `STEP STATUS RESULT`.
    List<String> group(String scene, String alertName) {
      return rows.stream()
          .filter(row -> row.path("receiver").asText().equals(scene + "/pager"))
          .filter(row -> row.path("groupKey").asText().contains(alertName))
          .map(row ->
              step(row)
                  + (row.path("firing").asInt() > 0 ? " firing " : " resolved ")
                  + result(row))
          .toList();
    }

    /// The report accepts any notification that Tocsin sends earlier.
    private static String result(JsonNode row) {
      if (row.path("delaySeconds").asDouble() < -2 * THIRD.toSeconds()) {
        return "early";
      }
      return isOfSameFlush(row) ? "matching" : row.path("result").asText();
    }

    /// What both programs sent in the scenes that are not scripted.
    Set<String> kindsOfMatches() {
      var kinds = new HashSet<String>();
      var lastOfGroup = new HashMap<List<JsonNode>, List<JsonNode>>();
      for (JsonNode row : rows) {
        List<JsonNode> alerts = List.of(row.path("firing"), row.path("example"));
        List<JsonNode> last =
            lastOfGroup.put(List.of(row.path("receiver"), row.path("groupKey")), alerts);
        String kind = alerts.equals(last) ? "repeat" : "new alert";
        if (row.path("resolved").asInt() > 0) {
          kind = row.path("firing").asInt() > 0 ? "partial resolution" : "resolution";
        }
        if (row.path("result").asText().equals("matching")
            && row.path("receiver").asText().startsWith("seed")) {
          kinds.add(kind + (step(row) < RELOAD ? " before" : " after"));
        }
      }
      return kinds;
    }
  }

  @Test
  void everyDifferenceFromAlertmanagerIsDeliberate() throws Throwable {
    compareWithBoth(
        Long.getLong("tocsin.seed", 0),
        run -> {
          // These seeds have each kind, so the comparison is not empty.
          assertThat(run.rows().stream().map(row -> row.path("reason").asText()).collect(joining()))
              .contains("inhibit each other", "resolves a notified alert", "when a mute ends");
          for (String kind : List.of("new alert", "repeat", "partial resolution", "resolution")) {
            assertThat(run.kindsOfMatches()).contains(kind + " before", kind + " after");
          }
        });
  }

  @Tag("soak")
  @RepeatedTest(15)
  void freshSeedsHaveNoOtherDifference() throws Throwable {
    compareWithBoth(System.nanoTime() & Integer.MAX_VALUE, _ -> {});
  }

  /// The two runs mostly wait, so they take place at the same time.
  private void compareWithBoth(long seed, Consumer<Run> furtherChecks) throws Throwable {
    var runs = new ArrayList<Future<?>>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String program : ALERTMANAGERS) {
        runs.add(
            threads.submit(() -> {
              Run run = run(program, seed);
              check(run, seed);
              furtherChecks.accept(run);
              return run;
            }));
      }
    }
    // A missed deadline comes last, so that it hides no other failure.
    List<Throwable> failures =
        runs.stream()
            .filter(run -> run.state() == Future.State.FAILED)
            .map(Future::exceptionNow)
            .sorted(Comparator.comparing(TimeoutException.class::isInstance))
            .toList();
    if (!failures.isEmpty()) {
      failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
      throw failures.getFirst();
    }
  }

  private static void check(Run run, long seed) throws TimeoutException {
    var softly = new SoftAssertions();
    String beside = "beside " + run.version() + " with -Dtocsin.seed=" + seed;
    softly
        .assertThat(run.group(STEADY, "Disk"))
        .as("repeats, whose interval the reload changes, " + beside)
        .containsExactly(
            "1 firing matching",
            "3 firing matching",
            "5 firing matching",
            "8 firing matching",
            "10 resolved matching");
    softly
        .assertThat(run.group(ADDED, "Disk"))
        .as("a route that the reload adds, " + beside)
        .containsExactly("7 firing matching", "9 resolved matching");
    // Later releases may remember every inhibitor again, as 0.25 does.
    if (run.version().startsWith("0.33.")) {
      softly
          .assertThat(run.group("forgotten", "Disk"))
          .as("a forgotten inhibitor " + beside)
          .containsExactly("2 firing deliberate", "4 firing deliberate", "5 resolved deliberate");
    }
    softly
        .assertThat(run.rows())
        .as("the report " + beside)
        .filteredOn(row -> !row.path("result").asText().matches("matching|deliberate"))
        .filteredOn(row -> !isOfSameFlush(row))
        .isEmpty();
    try {
      softly.assertAll();
    } catch (AssertionError e) {
      if (run.rows().stream().noneMatch(OnlyListedDifferencesTest::isOfSameFlush)) {
        throw e;
      }
      var slow = new TimeoutException("a slow flush may be the cause of: " + e.getMessage());
      slow.initCause(e);
      throw slow;
    }
  }

  private Run run(String program, long seed) throws Exception {
    List<MutingScene> scenes = scenes(seed);
    Path folder = Files.createTempDirectory(root, "run");
    try (var site = new Installation(folder)) {
      var shadow = new Endpoint(FreePort.find());
      site.configure(", {url: '" + shadow.url() + WEBHOOK + "'}");
      // After a reload, Alertmanager sends again the resolutions that it has not collected yet.
      Endpoint real = site.alertmanager(program, "alertmanager", "--alerts.gc-interval=1s");
      site.tocsin(shadow, "tocsin", "", "--shadow.alertmanager-url=" + real.url());
      warmUp(real, shadow);

      // The scenes are loaded only now, because a busy machine can take long to start the programs.
      Instant start = firstStep().plus(THIRD);
      Instant later = at(start, 5).truncatedTo(ChronoUnit.MINUTES);
      Path file = folder.resolve("alertmanager.yml");
      List<MutingScene> first = scenes.stream().filter(each -> !each.name.equals(ADDED)).toList();
      Files.writeString(file, configuration(first, shadow, later, REPEAT));
      real.send("POST", "/-/reload", "");
      shadow.send("POST", "/-/reload", "");
      for (Span silence : silences(scenes)) {
        real.send("POST", "/api/v2/silences", silence(silence, start));
      }
      List<Span> alerts = scenes.stream().flatMap(scene -> scene.alerts.stream()).toList();
      for (int step = 0; step < MutingScene.STEPS; step++) {
        if (step == RELOAD) {
          Files.writeString(file, configuration(scenes, shadow, later, RELOADED_REPEAT));
          post(at(start, step), "/-/reload", "", shadow);
          // Alertmanager flushes every group as it reloads, and counts group_interval from then.
          post(at(start, step).plus(THIRD), "/-/reload", "", real);
        } else {
          post(at(start, step), "/api/v2/alerts", changedAlerts(alerts, step, start), real, shadow);
        }
      }
      sleepUntil(at(start, MutingScene.STEPS + 1));

      JsonNode report = shadow.json("/api/tocsin/v1/shadow?tolerance=4s");
      assertThat(report.path("warnings")).isEmpty();
      return new Run(
          real.json("/api/v2/status").at("/versionInfo/version").asText(),
          start,
          report
              .path("notifications")
              .valueStream()
              .filter(row -> !row.path("groupKey").asText().contains("WarmUp"))
              .toList()
              .reversed());
    }
  }

  /// The first flush of the scenes is the largest. It must not also wait for classes to load.
  private static void warmUp(Endpoint real, Endpoint shadow) throws IOException {
    String[] alerts =
        IntStream.range(0, 10).mapToObj(i -> "WarmUp" + i + "/1").toArray(String[]::new);
    Callable<Integer> matching =
        () -> shadow.json("/api/tocsin/v1/shadow?tolerance=5m").at("/counts/matching").asInt();
    real.fire(alerts);
    shadow.fire(alerts);
    eventually(() -> assertThat(matching.call()).isEqualTo(alerts.length));
    real.resolve(alerts);
    shadow.resolve(alerts);
    eventually(() -> assertThat(matching.call()).isEqualTo(2 * alerts.length));
  }

  /// A request that runs into the next instant has changed the scene, so nothing can be compared.
  static void post(Instant time, String path, String body, Endpoint... programs) throws Exception {
    sleepUntil(time);
    for (Endpoint program : programs) {
      program.send("POST", path, body);
    }
    if (Instant.now().isAfter(time.plus(THIRD))) {
      throw new TimeoutException(path + " took more than " + THIRD);
    }
  }

  /// The step of the reload is silenced. Its flush may come before or after the reload, and
  /// Alertmanager 0.25 does not wait for its inhibitors to load before it flushes.
  private static List<Span> silences(List<MutingScene> scenes) {
    var silences = new ArrayList<Span>();
    for (MutingScene scene : scenes) {
      silences.addAll(scene.silences);
      if (!scene.name.equals(STEADY)) {
        silences.add(new Span(Map.of("scene", scene.name), RELOAD, RELOAD + 1));
      }
    }
    return silences;
  }

  /// A busy machine can delay a flush beyond the report's tolerance. The next flush is a step away.
  private static boolean isOfSameFlush(JsonNode row) {
    return row.path("result").asText().equals("late")
        && row.path("delaySeconds").asDouble() < 2 * THIRD.toSeconds();
  }

  private static List<MutingScene> scenes(long seed) throws IOException {
    var scenes = new ArrayList<MutingScene>();
    scenes.add(MutingScene.empty(STEADY).withAlert("Disk", 1, 10));
    scenes.add(MutingScene.empty(ADDED).withAlert("Disk", 7, 9));
    scenes.add(
        MutingScene.empty("forgotten")
            .inhibitedBy("Power")
            .withAlert("Power", 0, MutingScene.STEPS)
            .withAlert("Power", 1, 2)
            .withAlert("Disk", 0, 5));
    // One of these fires when the route opens, and has resolved at Alertmanager's next flush.
    MutingScene opening = MutingScene.empty("opening").openLater();
    IntStream.rangeClosed(2, 5).forEach(step -> opening.withAlert("Until" + step, 0, step));
    scenes.add(opening);
    LongStream.range(seed, seed + Integer.getInteger("tocsin.muting.seeds", 20))
        .forEach(each -> scenes.add(MutingScene.random(each)));
    Path beside = Path.of(System.getProperty("tocsin.root"), "../shared/real/routes");
    Path folder = Path.of(System.getProperty("tocsin.muting.routes", beside.toString()));
    if (Files.exists(folder) || !folder.equals(beside)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".yml")).sorted().toList()) {
          String name = file.getFileName().toString();
          var random = new SplittableRandom(seed + name.hashCode());
          scenes.add(MutingScene.of(name, Files.readString(file), random));
        }
      }
    }
    return scenes;
  }

  /// @param later the whole minute at which the time interval of that name begins
  private static String configuration(
      List<MutingScene> scenes, Endpoint shadow, Instant later, Duration repeat)
      throws IOException {
    String common =
        """
        {"route": {"receiver": "nobody", "group_wait": "%ds", "group_interval": "%ds",
                   "repeat_interval": "%ds"},
         "receivers": [{"name": "nobody"}],
         "time_intervals": [{"name": "later", "time_intervals": [
           {"days_of_month": ["%d"], "times": [{"start_time": "%s", "end_time": "24:00"}]},
           {"days_of_month": ["%d"]}]}]}
        """
            .formatted(
                THIRD.toSeconds(),
                STEP.toSeconds(),
                repeat.toSeconds(),
                LocalDate.ofInstant(later, ZoneOffset.UTC).getDayOfMonth(),
                LocalTime.ofInstant(later, ZoneOffset.UTC),
                LocalDate.ofInstant(later, ZoneOffset.UTC).plusDays(1).getDayOfMonth());
    var all = (ObjectNode) JSON.readTree(common);
    scenes.forEach(scene -> scene.addTo(all, shadow.url() + WEBHOOK));
    return all.toPrettyString();
  }

  /// An instant at which a step begins, a third of a step or more from now. Minutes begin at such
  /// instants too.
  private static Instant firstStep() {
    long seconds = STEP.toSeconds();
    return Instant.ofEpochSecond(
        (Instant.now().plus(THIRD).getEpochSecond() / seconds + 1) * seconds);
  }

  static Instant at(Instant start, int step) {
    return start.plus(STEP.multipliedBy(step));
  }

  private static Instant end(Instant start, Span span) {
    return span.to() < MutingScene.STEPS ? at(start, span.to()) : start.plus(Duration.ofHours(1));
  }

  static void sleepUntil(Instant time) throws InterruptedException {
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

  static String changedAlerts(List<Span> spans, int step, Instant start) {
    var alerts = JSON.createArrayNode();
    for (Span span : spans) {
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
