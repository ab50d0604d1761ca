package tocsin.jepsen.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;

/// Fires alerts under acknowledged silences. None may be notified.
public final class QuietWorkload implements Workload {
  /// The name in histories, and what the alerts' names begin with.
  public static final String NAME = "quiet";

  private static final Duration EVERY = Duration.ofSeconds(6);
  private static final Duration AFTER = Duration.ofSeconds(5);
  private static final Duration LASTS = Duration.ofSeconds(25);
  private static final Duration RESEND = Duration.ofSeconds(3);

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Recorder recorder;
  private final boolean everywhere;
  private final List<Silenced> live = new ArrayList<>();
  private Instant next = Instant.MIN;
  private int made;

  private static final class Silenced {
    private final String name;
    private final Instant begins;
    private Instant nextSend;

    Silenced(String name, Instant begins) {
      this.name = name;
      this.begins = begins;
      this.nextSend = begins;
    }
  }

  /// Silenced alerts on a cluster; `everywhere` when each alert must be sent to every member.
  public QuietWorkload(
      Cluster cluster, RandomGenerator random, History history, boolean everywhere) {
    this.cluster = cluster;
    this.random = random;
    this.recorder = new Recorder(history, NAME);
    this.everywhere = everywhere;
  }

  @Override
  public void step() {
    Instant now = Instant.now();
    if (now.isAfter(next)) {
      next = now.plus(EVERY);
      silence(NAME + "-" + made++, now);
    }
    live.removeIf(each -> now.isAfter(each.begins.plus(LASTS)));
    for (Silenced each : live) {
      if (now.isAfter(each.nextSend)) {
        each.nextSend = now.plus(RESEND);
        fire(each, now);
      }
    }
  }

  private void silence(String name, Instant now) {
    Member member = cluster.anyone(random);
    // It starts in the past, so that it is active despite clock skew.
    String body =
        """
        {"matchers":[{"name":"alertname","value":"%s","isRegex":false,"isEqual":true}],
         "startsAt":"%s","endsAt":"%s","createdBy":"jepsen","comment":"%s"}\
        """
            .formatted(name, now.minusSeconds(600), now.plus(Duration.ofHours(2)), name);
    boolean ok =
        recorder
            .operate("silence", member, name, () -> Http.post(member.uri("/api/v2/silences"), body))
            .isPresent();
    if (ok) {
      live.add(new Silenced(name, Instant.now().plus(AFTER)));
    }
  }

  private void fire(Silenced each, Instant now) {
    String body =
        "[{\"labels\":{\"alertname\":\"%s\"},\"startsAt\":\"%s\",\"endsAt\":\"%s\"}]"
            .formatted(each.name, each.begins, now.plus(Duration.ofMinutes(5)));
    List<Member> members = cluster.members();
    int first = random.nextInt(members.size());
    for (int i = 0; i < (everywhere ? members.size() : 1); i++) {
      Member member = members.get((first + i) % members.size());
      recorder.operate(
          "fire", member, each.name, () -> Http.post(member.uri("/api/v2/alerts"), body));
    }
  }

  @Override
  public void finish() {
    live.clear();
  }

  @Override
  public void read() {
    // Notifications are read from the receiver.
  }
}
