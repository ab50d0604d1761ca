package tocsin.jepsen.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WriteRequest;

/// Runs three members through ten days, three hours at a time. Every step brings new series, alerts
/// and a silence. Rules and routing change every six hours, and each day a member is stopped or
/// killed. The first member runs throughout, so that a leak in its memory shows.
///
/// Retention is a day, but some replicated entries stay for five more, for members that are away.
/// So nothing may be larger in the last two days than before, except for three planted leaks: a
/// file, arrays in the heap, and silences that never end. Heap and silences are judged both with
/// and without their leak, so that it hides no real one. The measurements are written to
/// `target/soak.tsv`, and each day's heaps to `target/heap-*.txt`.
///
/// Each step of the clock also plants an outage, which members remember for 60 days. So the map
/// `uptime` is judged in the same way, with one planted entry for each member and step.
@Tag("soak")
@Jvms(3)
final class WeekIT {
  private static final int DAYS = Integer.getInteger("tocsin.soak.days", 10);
  private static final int STEP_HOURS = 3;
  private static final int SERIES = 200;
  private static final int NEW_SERIES_PER_HOUR = 20;
  private static final int NEW_ALERTS = 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// The real time that members get for the work of one step, at least.
  private static final Duration PACE = Duration.ofSeconds(4);

  private static final Path MEASUREMENTS = Path.of("target", "soak.tsv");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  /// The values of each measurement, by hour.
  private final Map<String, NavigableMap<Integer, Long>> measured = new TreeMap<>();

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void memoryDescriptorsAndDirectoriesLevelOff() throws IOException {
    var clock = new SteppedClock(folder);
    Files.writeString(MEASUREMENTS, "");
    try (var sink = new WebhookSink("127.0.0.1");
        var cluster = cluster(clock)) {
      configure(0, sink);
      cluster.start();
      awaitFirstEvaluation(cluster.member(0), clock.now());
      long paged = 0;
      for (int hour = 0; hour < 24 * DAYS; hour += STEP_HOURS) {
        clock.advance(Duration.ofHours(STEP_HOURS));
        long began = System.nanoTime();
        Member entry = cluster.member(hour / STEP_HOURS % 3);
        writeSamples(entry, hour, clock.now());
        postAlerts(entry, hour, clock.now());
        postSilence(entry, "p" + (hour * NEW_SERIES_PER_HOUR + 99), clock.now(), STEP_HOURS + 1);
        leak(cluster.member(0), hour, clock.now());
        String name = "Hour" + hour;
        Waiting.until(
            name + " is delivered", TIMEOUT, () -> sink.notificationCount(name, "firing") > 0);
        if (hour % 6 == 3) {
          configure(hour, sink);
          cluster.members().forEach(each -> Http.post(each.uri("/-/reload"), "").required());
        }
        Waiting.pause(PACE.minusNanos(System.nanoTime() - began));
        measure(cluster, hour);
        if (hour % 24 == 21) {
          long pages = sink.notificationCount("Busy", "firing");
          assertThat(pages).as("pages from rules by hour %d", hour).isGreaterThan(paged);
          paged = pages;
        }
        if (hour % 24 == 12) {
          restart(cluster, hour / 24);
        }
      }
    }
    assertThat(growing())
        .as("still growing; see %s", MEASUREMENTS)
        .containsOnlyKeys(
            "a planted bytes",
            "a leaking live heap bytes",
            "a leaking silences entries",
            "b leaking silences entries",
            "c leaking silences entries",
            "a leaking uptime entries",
            "b leaking uptime entries",
            "c leaking uptime entries");
  }

  /// A step of the clock looks like a pause of all members, and only a group that has been
  /// evaluated catches up after one. So new groups have a short interval.
  private static void awaitFirstEvaluation(Member member, Instant now) {
    writeSamples(member, 0, now);
    Waiting.until(
        "the rules are evaluated",
        TIMEOUT,
        () -> Http.get(member.uri("/api/v1/query?query=ALERTS")).body().contains("Busy"));
  }

  private Cluster cluster(SteppedClock clock) throws IOException {
    String leak = clock.agent(HeapLeak.class);
    var site =
        new Site(
            Collections.nCopies(3, Host.LOOPBACK),
            "127.0.0.1",
            (place, log, line, _) ->
                new Daemon(
                    place.name(),
                    log,
                    line,
                    clock.environment(place.name().equals("a") ? leak : "")));
    var product =
        new Product.Tocsin(
            List.of(
                Product.PEER_TIMEOUT,
                "--tocsin.config=" + folder.resolve("tocsin.yml"),
                "--data.retention=24h",
                "--storage.history.retention=24h",
                "--storage.samples.retention=24h"));
    return Cluster.of(
        new Cluster.Plan(
            product, site, folder, folder.resolve("alertmanager.yml"), 0, false, false));
  }

  /// Each version has a receiver and a rule group with new names. Alerts go to one that stays,
  /// because the log remembers unresolved notifications of a removed receiver for 30 days.
  private void configure(int version, WebhookSink sink) throws IOException {
    Files.writeString(folder.resolve("tocsin.yml"), "rule_files: [rules.yml]\n");
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: pager, group_by: [alertname, service], group_wait: 0s}
        receivers:
        - {name: pager, webhook_configs: [{url: '%2$s'}]}
        - {name: team%1$d, webhook_configs: [{url: '%2$s'}]}
        """
            .formatted(version, sink.url()));
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
        - name: lasting
          interval: %2$s
          rules:
          - {record: 'service:load:sum', expr: 'sum by (service) (load)'}
          - {alert: Busy, expr: 'load > 95', for: 5m}
        - name: passing%1$d
          interval: 2s
          rules: [{record: 'load:max%1$d', expr: 'max(load)'}]
        """
            .formatted(version, version == 0 ? "2s" : "5m"));
  }

  private static void writeSamples(Member member, int hour, Instant now) {
    var request = new WriteRequest();
    for (int minutes = 60 * STEP_HOURS - 5; minutes >= 0; minutes -= 5) {
      long at = now.minusSeconds(60L * minutes).toEpochMilli();
      for (int pod = hour * NEW_SERIES_PER_HOUR; pod < hour * NEW_SERIES_PER_HOUR + SERIES; pod++) {
        request.add(at, pod % 100, "__name__", "load", "pod", "p" + pod, "service", "s" + pod % 10);
      }
    }
    try {
      Http.postSamples(member.uri("/api/v1/write"), request.body()).required();
    } catch (UncheckedIOException _) {
      // A step of the clock times out the idle connection, perhaps just as it is reused.
      Http.postSamples(member.uri("/api/v1/write"), request.body()).required();
    }
  }

  private static void postAlerts(Member member, int hour, Instant now) {
    String alert =
        """
        {"labels": {"alertname": "Hour%d", "service": "s%d", "instance": "i%d"},
         "startsAt": "%s", "endsAt": "%s"}
        """;
    Instant end = now.plus(Duration.ofHours(STEP_HOURS + 1));
    Http.post(
            member.uri("/api/v2/alerts"),
            IntStream.range(0, NEW_ALERTS)
                .mapToObj(i -> alert.formatted(hour, i % 5, i, now, end))
                .collect(Collectors.joining(",", "[", "]")))
        .required();
  }

  private static void postSilence(Member member, String pod, Instant now, int hours) {
    String silence =
        """
        {"matchers": [{"name": "pod", "value": "%s", "isRegex": false}], "comment": "soak",
         "createdBy": "soak", "startsAt": "%s", "endsAt": "%s"}
        """;
    Http.post(
            member.uri("/api/v2/silences"),
            silence.formatted(pod, now, now.plus(Duration.ofHours(hours))))
        .required();
  }

  private static void restart(Cluster cluster, int day) {
    Member member = cluster.member(1 + day % 2);
    if (day % 4 < 2) {
      member.daemon().terminate();
    } else {
      member.daemon().killHard();
    }
    member.start();
    cluster.awaitWhole();
  }

  private void measure(Cluster cluster, int hour) throws IOException {
    var lines = new ArrayList<String>();
    for (Member member : cluster.members()) {
      var usage = new TreeMap<>(Usage.of(member));
      long steps = hour / STEP_HOURS + 1L;
      separate(usage, "silences entries", steps);
      separate(usage, "uptime entries", steps * cluster.members().size());
      if (hour % 12 == 9) {
        Path classes =
            MEASUREMENTS.resolveSibling("heap-%s-%d.txt".formatted(member.name(), hour / 24));
        usage.put("live heap bytes", Usage.liveBytes(member, classes));
        separate(usage, "live heap bytes", Usage.bytesOf(HeapLeak[].class, classes));
      }
      for (var each : usage.entrySet()) {
        String name = member.name() + " " + each.getKey();
        measured.computeIfAbsent(name, _ -> new TreeMap<>()).put(hour, each.getValue());
        lines.add(hour + "\t" + name + "\t" + each.getValue());
      }
    }
    Files.write(MEASUREMENTS, lines, StandardOpenOption.APPEND);
  }

  /// Takes a planted leak out of a measurement, and keeps the whole under another name.
  private static void separate(Map<String, Long> usage, String name, long planted) {
    if (planted > 0) {
      long whole = Objects.requireNonNull(usage.get(name), name);
      usage.put("leaking " + name, whole);
      usage.put(name, whole - planted);
    }
  }

  private static void leak(Member member, int hour, Instant now) throws IOException {
    postSilence(member, "planted" + hour, now, 24 * (DAYS + 1));
    Files.write(
        Files.createDirectories(member.folder().resolve("planted")).resolve("leak"),
        new byte[4 << 10],
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private Map<String, String> growing() {
    var growing = new TreeMap<String, String>();
    measured.forEach((name, values) ->
        Growth.of(name, values, 24 * DAYS).ifPresent(growth -> growing.put(name, growth)));
    return growing;
  }
}
