package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.silence.SilenceLimits;
import tocsin.silence.SilenceRequest;
import tocsin.silence.SilenceSchema;
import tocsin.silence.Silences;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

final class SilenceAbsenceTest {
  private static final Duration RETENTION = Duration.ofHours(1);
  private static final Labels DOWN = Labels.of("alertname", "Down");

  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private int ids;
  private final SimNetwork network = new SimNetwork(loop, random.split());

  private final class Member {
    private final String name;
    private final SimDisk disk;
    private final Skewed own = new Skewed(loop, Duration.ZERO);
    private final Silences silences;

    private Member(String name, SimDisk disk) {
      this.name = name;
      this.disk = disk;
      var links = network.plug(name, own);
      var registry = new PrometheusRegistry();
      var mesh = new Mesh(links, disk, MeshTiming.defaults(), registry, Optional.empty());
      silences =
          new Silences(
              mesh.open(SilenceSchema.of(RETENTION), own),
              own,
              () -> "the silence" + (++ids == 1 ? "" : ids),
              new SilenceLimits(0, 0, RETENTION),
              _ -> true);
    }

    private void crash() {
      own.die();
      disk.crash();
      network.unplug(name);
    }

    private boolean mutes() {
      return mutes(DOWN);
    }

    private boolean mutes(Labels alert) {
      return !silences.muting(alert, loop.now()).isEmpty();
    }

    private void silence(Labels alert, Duration length) {
      var _ =
          silences.put(
              new SilenceRequest(
                  Optional.empty(),
                  List.of(Matcher.equal("alertname", alert.get("alertname"))),
                  Optional.empty(),
                  loop.now().plus(length),
                  "me",
                  "quiet",
                  Map.of()));
    }
  }

  @Test
  void aReturningMemberDoesNotReviveAnExpiredSilence() {
    var disk = new SimDisk(loop, random.split());
    var here = new Member("a", new SimDisk(loop, random.split()));
    var away = new Member("b", disk);
    loop.advance(Duration.ofSeconds(10));
    here.silence(DOWN, Duration.ofDays(7));
    loop.advance(Duration.ofSeconds(10));
    assertThat(away.mutes()).isTrue();

    away.crash();
    var _ = here.silences.expire("the silence");
    loop.advance(Duration.ofDays(2));
    assertThat(here.silences.all()).as("what people see after the retention").isEmpty();
    var returned = new Member("b", disk);
    assertThat(returned.mutes()).isTrue();
    loop.advance(Duration.ofMinutes(1));

    assertThat(returned.mutes()).isFalse();
    assertThat(here.mutes()).isFalse();
  }

  /// Six days without a write must not count as an absence of six days.
  @Test
  void aLongSilenceOutlivesAShortAbsenceAndAPeerThatLostItsDisk() {
    var disk = new SimDisk(loop, random.split());
    var first = new Member("a", disk);
    var other = new Member("b", new SimDisk(loop, random.split()));
    loop.advance(Duration.ofSeconds(10));
    first.silence(DOWN, Duration.ofDays(90));
    loop.advance(Duration.ofDays(6));
    first.crash();
    other.crash();
    var empty = new Member("b", new SimDisk(loop, random.split()));
    loop.advance(Duration.ofHours(2));
    var returned = new Member("a", disk);
    loop.advance(Duration.ofMinutes(2));
    assertThat(returned.mutes()).isTrue();
    assertThat(empty.mutes()).isTrue();
  }

  @Test
  void aMemberWithAFullDiskStillReceivesSilences() {
    var disk = new SimDisk(loop, random.split());
    var here = new Member("a", new SimDisk(loop, random.split()));
    var filled = new Member("b", disk);
    loop.advance(Duration.ofSeconds(10));
    disk.full(true);
    for (int i = 0; i < 5; i++) {
      Labels alert = Labels.of("alertname", "Down" + i);
      here.silence(alert, Duration.ofHours(1));
      loop.advance(Duration.ofSeconds(5));
      assertThat(filled.mutes(alert)).as("the silence of %s", alert).isTrue();
    }
  }
}
