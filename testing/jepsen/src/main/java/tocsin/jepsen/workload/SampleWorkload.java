package tocsin.jepsen.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

/// Writes one series to each member, to check that acknowledged samples are kept.
public final class SampleWorkload implements Workload {
  /// The name in histories.
  public static final String NAME = "samples";

  private final List<Member> members;
  private final RandomGenerator random;
  private final Recorder recorder;
  private int made;

  /// Samples for the members that a cluster begins with.
  public SampleWorkload(Cluster cluster, RandomGenerator random, History history) {
    this.members = cluster.members();
    this.random = random;
    this.recorder = new Recorder(history, NAME);
  }

  @Override
  public void step() {
    Member member = members.get(random.nextInt(members.size()));
    int value = made++;
    byte[] packed = request(member.name(), value, System.currentTimeMillis());
    recorder.operate(
        "write",
        member,
        Integer.toString(value),
        () -> Http.postSamples(member.uri("/api/v1/write"), packed));
  }

  private static byte[] request(String member, double value, long at) {
    return new WriteRequest().add(at, value, "__name__", "jepsen_sample", "member", member).body();
  }

  @Override
  public void finish() {
    // Nothing to finish.
  }

  @Override
  public void read() {
    for (Member member : members) {
      URI uri = member.uri("/api/v1/query?query=jepsen_sample%5B1d%5D");
      Waiting.until(
          member.name() + " answers a read of its samples",
          Duration.ofSeconds(20),
          () -> {
            for (JsonNode series : Http.get(uri).required().json().at("/data/result")) {
              note(member, series.path("values"));
            }
            return true;
          });
    }
    recorder.note("finish", Outcome.OK, "", "", "all members were read");
  }

  private void note(Member member, JsonNode values) {
    for (JsonNode value : values) {
      recorder.note("read", Outcome.OK, member.name(), value.path(1).asText(), "");
    }
  }
}
