package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Posts each alert once, to one member, to check that it is kept. It does not apply to
/// Alertmanager.
public final class AlertWorkload implements Workload {
  /// The name in histories, and what the alerts' names begin with.
  public static final String NAME = "alerts";

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Recorder recorder;
  private int made;

  public AlertWorkload(Cluster cluster, RandomGenerator random, History history) {
    this.cluster = cluster;
    this.random = random;
    this.recorder = new Recorder(history, NAME);
  }

  @Override
  public void step() {
    Member member = cluster.anyone(random);
    String name = NAME + "-" + made++;
    Instant now = Instant.now();
    String body =
        "[{\"labels\":{\"alertname\":\"%s\"},\"startsAt\":\"%s\",\"endsAt\":\"%s\"}]"
            .formatted(name, now, now.plus(Duration.ofHours(6)));
    recorder.operate("take", member, name, () -> Http.post(member.uri("/api/v2/alerts"), body));
  }

  @Override
  public void finish() {
    // The alerts must keep firing.
  }

  @Override
  public void read() {
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " answers a read of all alerts",
          Duration.ofSeconds(20),
          () -> {
            for (JsonNode alert : Http.get(member.uri("/api/v2/alerts")).required().json()) {
              String name = alert.path("labels").path("alertname").asText();
              if (name.startsWith(NAME)) {
                recorder.note("read", Outcome.OK, member.name(), name, "");
              }
            }
            return true;
          });
    }
  }
}
