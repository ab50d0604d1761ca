package tocsin.mesh.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import tocsin.mesh.Links.Peer;

class LivePeersTest {
  private static final Peer B = new Peer("b", "127.0.0.1:1");

  /// The membership thread overtakes the joining thread between its read and its write.
  @Test
  void anOlderReadingDoesNotReplaceANewerOne() throws InterruptedException {
    var members = new AtomicReference<List<Peer>>(List.of());
    var read = new CountDownLatch(1);
    var goOn = new CountDownLatch(1);
    var looks = new AtomicInteger();
    var reachable =
        new LivePeers(() -> {
          List<Peer> now = members.get();
          if (looks.getAndIncrement() == 0) {
            read.countDown();
            await(goOn);
          }
          return now;
        });
    Thread joins = Thread.ofVirtual().start(reachable::look);
    read.await();
    members.set(List.of(B));

    Thread tells = Thread.ofPlatform().start(reachable::look);
    while (tells.getState() != Thread.State.WAITING
        && tells.getState() != Thread.State.TERMINATED) {
      Thread.onSpinWait();
    }
    goOn.countDown();
    joins.join();
    tells.join();

    assertThat(reachable.peers()).containsExactly(B);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void listenersAreCalledOnlyForChanges() {
    var members = new AtomicReference<List<Peer>>(List.of());
    var calls = new AtomicInteger();
    var reachable = new LivePeers(members::get);
    reachable.watch(calls::incrementAndGet);

    reachable.look();
    assertThat(calls).hasValue(0);
    members.set(List.of(B));
    reachable.look();
    reachable.look();
    assertThat(calls).hasValue(1);
    members.set(List.of());
    reachable.look();
    assertThat(calls).hasValue(2);
  }
}
