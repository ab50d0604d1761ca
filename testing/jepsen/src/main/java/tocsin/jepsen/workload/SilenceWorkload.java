package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Creates, updates and expires silences on random members. Each comment holds the silence's name
/// and update count.
public final class SilenceWorkload implements Workload {
  /// The name in histories.
  public static final String NAME = "silences";

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Recorder recorder;
  private final List<Known> known = new ArrayList<>();
  private int made;

  /// An acknowledged silence.
  ///
  /// @param changes the number of attempted updates
  private record Known(String name, String id, int changes) {}

  public SilenceWorkload(Cluster cluster, RandomGenerator random, History history) {
    this.cluster = cluster;
    this.random = random;
    this.recorder = new Recorder(history, NAME);
  }

  private Member anyone() {
    return cluster.anyone(random);
  }

  @Override
  public void step() {
    int what = known.isEmpty() ? 0 : random.nextInt(6);
    switch (what) {
      case 1, 2 -> expire(known.remove(random.nextInt(known.size())));
      case 3 -> change(random.nextInt(known.size()));
      default -> create();
    }
  }

  private void create() {
    Member member = anyone();
    String name = "set-" + made++;
    Instant start = Instant.now();
    String body =
        """
        {"matchers":[{"name":"alertname","value":"%s","isRegex":false,"isEqual":true}],
         "startsAt":"%s","endsAt":"%s","createdBy":"jepsen","comment":"%s"}\
        """
            .formatted(name, start, start.plus(Duration.ofHours(2)), name);
    recorder
        .operate("create", member, name, () -> Http.post(member.uri("/api/v2/silences"), body))
        .map(answer -> Http.parse(answer).path("silenceID").asText())
        .ifPresent(id -> {
          recorder.note("id", Outcome.OK, member.name(), name, id);
          known.add(new Known(name, id, 0));
        });
  }

  /// Reads the silence and posts it with another comment, like `amtool silence update`.
  private void change(int at) {
    Known before = known.get(at);
    Member member = anyone();
    URI silence = member.uri("/api/v2/silence/" + before.id());
    recorder
        .operate("look", member, before.name(), () -> Http.get(silence))
        .map(Http::parse)
        .ifPresent(found -> known.set(at, changed(member, before, found)));
  }

  private Known changed(Member member, Known before, JsonNode found) {
    int changes = before.changes() + 1;
    String comment = before.name() + " " + changes;
    ObjectNode body = found.deepCopy();
    body.put("comment", comment).remove(List.of("status", "updatedAt"));
    String id =
        recorder
            .operate(
                "update",
                member,
                comment,
                () -> Http.post(member.uri("/api/v2/silences"), body.toString()))
            .map(answer -> Http.parse(answer).path("silenceID").asText())
            .orElse(before.id());
    return new Known(before.name(), id, changes);
  }

  private void expire(Known silence) {
    Member member = anyone();
    URI uri = member.uri("/api/v2/silence/" + silence.id());
    // A member that does not have the silence yet responds with 404, and the client
    // retries.
    recorder.operate("expire", member, silence.name(), () -> Http.delete(uri));
  }

  @Override
  public void finish() {
    // Nothing to finish.
  }

  @Override
  public void read() {
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " answers a read of all silences",
          Duration.ofSeconds(20),
          () -> readFrom(member));
    }
  }

  private boolean readFrom(Member member) {
    JsonNode silences = Http.get(member.uri("/api/v2/silences")).required().json();
    var states = new TreeMap<String, String>();
    var changes = new TreeMap<String, String>();
    for (JsonNode silence : silences) {
      String state = silence.path("status").path("state").asText();
      String[] comment = silence.path("comment").asText().split(" ", 2);
      // An update may have replaced the silence with a new one.
      if (!state.equals("expired") || !states.containsKey(comment[0])) {
        states.put(comment[0], state);
        changes.put(comment[0], comment.length > 1 ? comment[1] : "0");
      }
    }
    states.forEach((name, at) -> recorder.note("read", Outcome.OK, member.name(), name, at));
    changes.forEach(
        (name, at) -> recorder.note("read-changes", Outcome.OK, member.name(), name, at));
    return true;
  }
}
