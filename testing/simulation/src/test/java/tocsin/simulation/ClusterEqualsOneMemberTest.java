package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.notify.Notification;

/// Without a fault, three members send the notifications that one sends, at the same times.
final class ClusterEqualsOneMemberTest {
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /// Where the replicas post their alerts.
  enum Posting {
    TO_ONE,
    TO_ONE_EACH,
    TO_ANY,
    TO_ALL
  }

  record Sent(Instant at, String content) {
    boolean matches(Sent other) {
      return content.equals(other.content)
          && Duration.between(at, other.at).abs().compareTo(TOLERANCE) <= 0;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 14, 23, 47})
  @Tag("long")
  void threeMembersSendWhatOneSends(long seed) {
    List<Sent> one = run(seed, 1, Posting.TO_ONE);
    assertThat(one).isNotEmpty();
    for (Posting posting : Posting.values()) {
      assertThat(differences(one, run(seed, 3, posting)))
          .as("seed %d, %s", seed, posting)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("soak")
  void aRangeOfSeedsPasses(long seed) {
    threeMembersSendWhatOneSends(seed);
  }

  static LongStream seeds() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
  }

  static List<String> differences(List<Sent> one, List<Sent> three) {
    var found = new ArrayList<String>();
    var extra = new ArrayList<>(three);
    for (Sent sent : one) {
      extra.stream()
          .filter(sent::matches)
          .findFirst()
          .ifPresentOrElse(
              extra::remove, () -> found.add(sent.at() + " missing " + sent.content()));
    }
    extra.forEach(sent -> found.add(sent.at() + " extra " + sent.content()));
    return found.stream().sorted().toList();
  }

  static List<Sent> run(long seed, int members, Posting posting) {
    var random = new SplittableRandom(seed);
    var sent = new ArrayList<Sent>();
    try (var cluster = new SimCluster(random.split(), members)) {
      var workload = new ReplicaPairWorkload(seed, cluster.time.now().plusSeconds(30));
      cluster.setup.configuration = SimSetup.configuration(workload.routes, "{}", "groups: []");
      cluster.setup.replication = Optional.empty();
      cluster.setup.deliverTo((_, each) -> sent.add(new Sent(cluster.time.now(), content(each))));
      cluster.startAll();
      List<SimMember> all = List.copyOf(cluster.live().values());
      for (var post : workload.posts) {
        List<SimMember> targets =
            switch (posting) {
              case TO_ONE -> List.of(all.getFirst());
              case TO_ONE_EACH -> List.of(all.get(post.replica()));
              case TO_ANY -> List.of(all.get(random.nextInt(members)));
              case TO_ALL -> all;
            };
        targets.forEach(member ->
            cluster.at(
                post.at().plusMillis(random.nextLong(1, 20)), () -> post(member, post.alerts())));
      }
      for (var mute : workload.silences) {
        SimMember member = all.get(random.nextInt(members));
        cluster.at(mute.at(), () -> member.silence(mute.matcher(), mute.length(), () -> {}));
      }
      cluster.time.advance(ReplicaPairWorkload.LENGTH);
    }
    return sent;
  }

  private static void post(SimMember member, List<Alert> alerts) {
    Instant now = member.loop().now();
    var _ = member.pipeline().put(alerts.stream().map(alert -> alert.heardAt(now)).toList());
  }

  private static String content(Notification sent) {
    var text = new StringBuilder(sent.receiver() + " " + sent.groupKey());
    for (Alert alert : sent.alerts()) {
      text.append(
          "\n  %s from %s to %s %s %s"
              .formatted(
                  alert.labels(),
                  alert.startsAt(),
                  alert.isResolved(sent.now()) ? alert.endsAt() : "now",
                  alert.annotations(),
                  alert.generatorUrl()));
    }
    return text.toString();
  }
}
