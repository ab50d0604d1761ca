package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.silence.Silence;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceLimits;
import tocsin.silence.SilenceRequest;
import tocsin.silence.SilenceSchema;
import tocsin.silence.Silences;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

/// A write that the disk refuses has no effect: not here, not on a peer and not after a restart.
final class RefusedWriteTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(loop, random.split());
  private final SimDisk disk = new SimDisk(loop, random.split());
  private int ids;
  private int limit;
  private Member writer = new Member("a", disk);
  private final Member peer = new Member("b", new SimDisk(loop, random.split()));

  private final class Member {
    private final Skewed own = new Skewed(loop, Duration.ZERO);
    private final Silences silences;

    private Member(String name, SimDisk logs) {
      var mesh =
          new Mesh(
              network.plug(name, own),
              logs,
              MeshTiming.defaults(),
              new PrometheusRegistry(),
              Optional.empty());
      silences =
          new Silences(
              mesh.open(SilenceSchema.of(DAY), own),
              own,
              () -> "id" + ++ids,
              new SilenceLimits(limit, 0, DAY),
              _ -> true);
    }

    private boolean mutes(String name) {
      return !silences.muting(Labels.of("alertname", name), loop.now()).isEmpty();
    }
  }

  @BeforeEach
  void settle() {
    loop.advance(Duration.ofSeconds(10));
  }

  private CompletableFuture<SilenceAnswer> put(Optional<String> id, String name) {
    return writer
        .silences
        .put(
            new SilenceRequest(
                id,
                List.of(Matcher.equal("alertname", name)),
                Optional.empty(),
                loop.now().plus(DAY),
                "me",
                "why",
                Map.of(Silence.EXPIRED_BY, "forged")),
            "ann")
        .toCompletableFuture();
  }

  private void restart() {
    writer.own.die();
    disk.crash();
    network.unplug("a");
    writer = new Member("a", disk);
  }

  @Test
  void theFirstRefusedSilenceMutesNothingAndLaterOnesAreStored() {
    disk.full(true);
    var refused = put(Optional.empty(), "Refused");
    assertThat(writer.mutes("Refused")).isFalse();
    settle();
    assertThat(refused).isCompletedExceptionally();

    disk.full(false);
    settle();
    var stored = put(Optional.empty(), "Stored");
    settle();
    restart();
    settle();

    assertThat(stored).isCompletedWithValue(new SilenceAnswer.Stored("id2"));
    for (Member member : List.of(writer, peer)) {
      assertThat(member.silences.all()).extracting(Silence::id).containsExactly("id2");
    }
  }

  @Test
  void aRefusedExpiryOrReplacementKeepsTheSilence() {
    var _ = put(Optional.empty(), "Old");
    settle();
    disk.full(true);
    var expiry = writer.silences.expire("id1").toCompletableFuture();
    var replacement = put(Optional.of("id1"), "New");
    settle();
    disk.full(false);
    settle();

    assertThat(expiry).isCompletedExceptionally();
    assertThat(replacement).isCompletedExceptionally();
    for (Member member : List.of(writer, peer)) {
      assertThat(member.mutes("Old")).isTrue();
      assertThat(member.mutes("New")).isFalse();
    }
  }

  @Test
  void aReplacementRecordsWhoExpiredTheSilence() {
    var _ = put(Optional.empty(), "Old");
    settle();
    var _ = put(Optional.of("id1"), "New");
    settle();

    assertThat(peer.silences.all())
        .extracting(Silence::annotations)
        .containsExactly(Map.of(Silence.EXPIRED_BY, "ann"), Map.of());
  }

  @Test
  void silencesThatWaitForTheDiskCountTowardsTheLimit() {
    limit = 1;
    restart();
    var _ = put(Optional.empty(), "First");

    assertThat(put(Optional.empty(), "Second"))
        .isCompletedWithValueMatching(SilenceAnswer.Invalid.class::isInstance);
  }

  @Test
  void compactionKeepsAWriteThatIsLoggedButNotYetApplied() {
    var _ = put(Optional.empty(), "Extended");
    settle();
    for (int i = 0; i < 600; i++) {
      Silence old = writer.silences.get("id1").orElseThrow();
      String comment = "version " + i;
      var _ =
          writer.silences.put(
              new SilenceRequest(
                  Optional.of("id1"),
                  old.matchers(),
                  Optional.of(old.startsAt()),
                  old.endsAt(),
                  "me",
                  comment,
                  Map.of()));
      loop.advance(Duration.ofMillis(17));

      assertThat(onDisk()).extracting(Silence::comment).containsExactly(comment);
    }
  }

  /// Reads the writer's disk without its peers.
  private List<Silence> onDisk() {
    var alone = new SimLoop();
    var mesh =
        new Mesh(
            new SimNetwork(alone, new SplittableRandom(1)).plug("a", alone),
            disk,
            MeshTiming.defaults(),
            new PrometheusRegistry(),
            Optional.empty());
    return mesh.open(SilenceSchema.of(DAY), alone).get("id1").stream().toList();
  }
}
