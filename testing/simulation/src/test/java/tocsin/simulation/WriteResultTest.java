package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.replica.WriteResult;
import tocsin.testkit.SimLoop;

/// A write is reported as replicated only if this member's disk and a peer's have it.
final class WriteResultTest {
  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(loop, random.split());
  private final SimDisk disk = new SimDisk(loop, random.split());
  private final SimDisk peerDisk = new SimDisk(loop, random.split());
  private final MeshMember writer = new MeshMember("a", loop, network, disk, Duration.ZERO);
  private final MeshMember peer = new MeshMember("b", loop, network, peerDisk, Duration.ZERO);

  @BeforeEach
  void join() {
    loop.advance(Duration.ofSeconds(5));
  }

  private WriteResult write() {
    var result = writer.map().write("key", new Register.Value(1, "value")).toCompletableFuture();
    loop.advance(Duration.ofMillis(1_500));
    assertThat(result).isCompleted();
    return result.join();
  }

  @Test
  void aPeerConfirms() {
    assertThat(write()).isEqualTo(new WriteResult.Replicated());
  }

  @Test
  void aDiskErrorIsAFailure() {
    disk.full(true);
    assertThat(write()).isInstanceOf(WriteResult.Failed.class);
  }

  @Test
  void aPeerWithAFullDiskDoesNotConfirm() {
    peerDisk.full(true);
    assertThat(write()).isEqualTo(new WriteResult.LocalOnly(WriteResult.Reason.PEERS_FAILED));
  }

  @Test
  void aDeadPeerDoesNotConfirmBeforeWhileOrAfterItIsDetected() {
    peer.crash();
    assertThat(write()).isEqualTo(new WriteResult.LocalOnly(WriteResult.Reason.TIMEOUT));
    assertThat(write()).isEqualTo(new WriteResult.LocalOnly(WriteResult.Reason.PEERS_FAILED));
    assertThat(write()).isEqualTo(new WriteResult.LocalOnly(WriteResult.Reason.NO_PEERS));
  }
}
