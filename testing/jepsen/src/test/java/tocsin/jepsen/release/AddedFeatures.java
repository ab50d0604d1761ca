package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

/// Uses, during a rolling upgrade of two members, what they share beside alerts and silences:
/// samples, elections of HA replicas, recurring silences, notebooks, the history and stored rule
/// groups.
final class AddedFeatures {
  /// The timeout keeps a slow test from causing a failover.
  static final List<String> FLAGS =
      List.of(
          "--ha-tracker.replica-label=replica",
          "--ha-tracker.failover-timeout=1h",
          "--web.enable-config-api");

  private static final String RECURRING = "/api/tocsin/v1/recurring-silences";

  private static final String STORED = "/mimir/prometheus/config/v1/rules/upgrade";
  private static final String VERSIONS =
      "/api/tocsin/v1/config/rules/versions?namespace=upgrade&group=stored";
  private static final int VERSION_OVERHEAD = 512;

  private final Duration timeout;

  /// Each is the name of a series, an HA pair, a recurring silence, a notebook and a rule.
  private final List<String> names = new ArrayList<>();

  private int missedSamples;

  AddedFeatures(Duration timeout) {
    this.timeout = timeout;
  }

  /// Writes to each member, and waits until both have everything.
  ///
  /// @param delivered the number of notifications so far
  void exchange(String phase, Cluster cluster, int delivered) {
    for (int i = 0; i < 2; i++) {
      Member member = cluster.member(i);
      String name = phase + i;
      writeSample(member, "__name__", "streamed", "name", name);
      elect(name, member, cluster.member(1 - i));
      saveRecurringSilence(member, name);
      saveNotebook(member, name);
      storeRule(member, name);
      names.add(name);
    }
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " has the samples, definitions and history of " + phase,
          timeout,
          () -> {
            assertState(member);
            assertVersions(member);
            assertThat(series(member, "missed")).hasSize(missedSamples);
            // Only the sender records this event.
            assertThat(deliveries(member)).isEqualTo(delivered);
            return metrics(member).contains("tocsin_sample_replication_complete 1.0");
          });
    }
  }

  /// Writes a sample that a stopped peer must copy when it returns.
  void writeMissedSample(Member member) {
    writeSample(member, "__name__", "missed", "name", String.valueOf(missedSamples++));
  }

  /// The member has what every exchange so far wrote.
  void assertState(Member member) {
    assertThat(series(member, "streamed")).containsExactlyInAnyOrderElementsOf(names);
    assertThat(series(member, "elected")).containsExactlyInAnyOrderElementsOf(names);
    assertThat(series(member, "standby")).isEmpty();
    assertThat(get(member, RECURRING).findValuesAsText("name"))
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(Http.get(member.uri("/notebooks")).required().body()).contains(names);
    // The API refuses until the member has its peer's state, but the metric does not wait.
    assertThat(
            metrics(member).stream()
                .filter(line -> line.startsWith("tocsin_stored_config_bytes"))
                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
                .sum())
        .isEqualTo(names.stream().mapToInt(name -> group(name).length() + VERSION_OVERHEAD).sum());
  }

  private void assertVersions(Member member) {
    assertThat(get(member, VERSIONS).findValuesAsText("text"))
        .isEqualTo(names.reversed().stream().map(AddedFeatures::group).toList());
  }

  /// Replaces one group, so that both releases write versions of the same document.
  private void storeRule(Member member, String name) {
    Waiting.until(
        member.name() + " accepts a rule group",
        timeout,
        () -> Http.post(member.uri(STORED), group(name)).status() == 202);
    Waiting.until(
        member.name() + " runs the stored rule " + name,
        timeout,
        () -> get(member, "/api/v1/rules").findValuesAsText("name").contains(name));
  }

  private static String group(String rule) {
    return "{name: stored, interval: 1h, rules: [{record: %s, expr: vector(1)}]}".formatted(rule);
  }

  /// Once one member has elected a replica, its peer drops the samples of the other.
  private void elect(String pair, Member member, Member peer) {
    writeSample(member, "__name__", "elected", "cluster", pair, "name", pair, "replica", "b");
    Waiting.until(
        "the election of " + pair + " is replicated",
        timeout,
        () ->
            metrics(peer).stream()
                .anyMatch(
                    line -> line.startsWith("tocsin_ha_elected_replica") && line.contains(pair)));
    writeSample(peer, "__name__", "standby", "cluster", pair, "name", pair, "replica", "a");
  }

  static void writeSample(Member member, String... labels) {
    byte[] body = new WriteRequest().add(System.currentTimeMillis(), 1, labels).body();
    Http.postSamples(member.uri("/api/v1/write"), body).required();
  }

  /// Its window is too far ahead to add an occurrence to the list of silences.
  private static void saveRecurringSilence(Member member, String name) {
    Http.post(
            member.uri(RECURRING),
            """
            {"name": "%s", "matchers": ["job=db"], "createdBy": "test", "comment": "test",
             "timeIntervals": [{"months": ["may"], "years": ["%s"]}]}
            """
                .formatted(name, Year.now(ZoneOffset.UTC).plusYears(2)))
        .required();
  }

  private static void saveNotebook(Member member, String title) {
    try {
      var url = member.uri("/notebooks/" + UUID.randomUUID()).toURL();
      var post = (HttpURLConnection) url.openConnection();
      post.setRequestProperty("Referer", url.toString());
      post.setInstanceFollowRedirects(false);
      post.setReadTimeout(10_000);
      post.setDoOutput(true);
      try (OutputStream form = post.getOutputStream()) {
        form.write(("content=text&title=" + title).getBytes(StandardCharsets.UTF_8));
      }
      assertThat(post.getResponseCode()).isEqualTo(303);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The label `name` of each series of a metric.
  private static List<String> series(Member member, String metric) {
    return get(member, "/api/v1/query?query=" + metric + "%5B1h%5D").findValuesAsText("name");
  }

  private static int deliveries(Member member) {
    return get(member, "/api/tocsin/v1/history?event=delivered").findValues("type").size();
  }

  private static List<String> metrics(Member member) {
    return Http.get(member.uri("/metrics")).required().body().lines().toList();
  }

  private static JsonNode get(Member member, String path) {
    return Http.get(member.uri(path)).required().json();
  }
}
