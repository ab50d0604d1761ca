package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Measures how long members take to converge after the last write. It compares Tocsin's digests,
/// or Alertmanager's silences.
public final class Convergence {
  /// The name in histories.
  public static final String NAME = "convergence";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /// Maps that change without any client writing.
  private static final Set<String> RESTLESS = Set.of("claims", "rule-groups");

  private final Cluster cluster;
  private final Recorder recorder;

  public Convergence(Cluster cluster, History history) {
    this.cluster = cluster;
    this.recorder = new Recorder(history, NAME);
  }

  /// Waits for convergence, and records the time or the failure.
  public void await() {
    long started = System.nanoTime();
    recorder.note("equal", Outcome.INVOKED, "", "", "");
    try {
      Waiting.until("the members converge", TIMEOUT, () -> views().size() == 1);
      long millis = (System.nanoTime() - started) / 1_000_000;
      recorder.note("equal", Outcome.OK, "", "", Long.toString(millis));
    } catch (AssertionError e) {
      recorder.note("equal", Outcome.FAILED, "", "", String.join(" / ", views()));
    }
  }

  private Set<String> views() {
    var views = new HashSet<String>();
    cluster.members().forEach(member -> views.add(view(member)));
    return views;
  }

  private static String view(Member member) {
    try {
      Http.Answer answer = Http.get(member.uri("/api/tocsin/v1/cluster"));
      return answer.status() == 200 ? digests(answer.json()) : silences(member);
    } catch (UncheckedIOException e) {
      return member.name() + " does not answer";
    }
  }

  private static String digests(JsonNode cluster) {
    var digests = new TreeMap<String, String>();
    for (JsonNode map : cluster.path("maps")) {
      String name = map.path("name").asText();
      if (!RESTLESS.contains(name)) {
        digests.put(name, map.path("entries").asText() + " " + map.path("digest").asText());
      }
    }
    return digests.toString();
  }

  private static String silences(Member member) {
    var silences = new TreeSet<String>();
    for (JsonNode silence : Http.get(member.uri("/api/v2/silences")).required().json()) {
      silences.add(
          silence.path("id").asText()
              + silence.path("status").path("state").asText()
              + silence.path("endsAt").asText());
    }
    return silences.toString();
  }
}
