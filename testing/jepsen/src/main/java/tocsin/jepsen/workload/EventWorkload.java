package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Sends triggers, acknowledgements and resolutions to random members, each only once.
///
/// Each key gets a few events, one after the other, because later ones would hide a wrong result.
/// It gets no more after one that was not accepted, which its member may still apply.
public final class EventWorkload implements Workload {
  /// The name in histories, and that of the sender.
  public static final String NAME = "events";

  /// The sender's routing key.
  public static final String KEY = "0123456789abcdef0123456789abcdef";

  private static final int OPEN_KEYS = 8;
  private static final int MAX_EVENTS = 5;
  private static final int STEPS_PER_EVENT = 2;
  private static final List<String> ACTIONS =
      List.of("trigger", "trigger", "resolve", "resolve", "acknowledge");

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Recorder recorder;
  private final List<Key> open = new ArrayList<>();
  private int steps;
  private int made;

  private static final class Key {
    final String name;
    int left;
    CompletableFuture<Boolean> accepted = CompletableFuture.completedFuture(true);

    Key(String name, int events) {
      this.name = name;
      this.left = events;
    }
  }

  public EventWorkload(Cluster cluster, RandomGenerator random, History history) {
    this.cluster = cluster;
    this.random = random;
    this.recorder = new Recorder(history, NAME);
  }

  @Override
  public void step() {
    if (steps++ % STEPS_PER_EVENT != 0) {
      return;
    }
    open.removeIf(key -> key.accepted.isDone() && (key.left == 0 || !key.accepted.join()));
    while (open.size() < OPEN_KEYS) {
      open.add(new Key("key-" + made++, 1 + random.nextInt(MAX_EVENTS)));
    }
    Key key = open.get(random.nextInt(open.size()));
    String action = ACTIONS.get(random.nextInt(ACTIONS.size()));
    Member member = cluster.anyone(random);
    if (key.left > 0 && key.accepted.getNow(false)) {
      key.left--;
      key.accepted =
          CompletableFuture.supplyAsync(
              () -> send(action, member, key.name), Thread::startVirtualThread);
    }
  }

  private boolean send(String action, Member member, String key) {
    String body =
        """
        {"routing_key": "%s", "event_action": "%s", "dedup_key": "%s",
         "payload": {"summary": "It is down", "source": "%3$s", "severity": "critical"}}
        """
            .formatted(KEY, action, key);
    return recorder
        .operate(action, member, key, () -> Http.post(member.uri("/v2/enqueue"), body))
        .isPresent();
  }

  @Override
  public void finish() {
    open.forEach(key -> key.accepted.join());
  }

  @Override
  public void read() {
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " lists its events",
          Duration.ofSeconds(20),
          () -> {
            var keys = new StringJoiner(" ");
            for (JsonNode alert :
                Http.get(member.uri("/api/v2/alerts?filter=event_sender%3D" + NAME))
                    .required()
                    .json()) {
              keys.add(alert.at("/labels/dedup_key").asText());
            }
            recorder.note("read", Outcome.OK, member.name(), "", keys.toString());
            return true;
          });
    }
  }
}
