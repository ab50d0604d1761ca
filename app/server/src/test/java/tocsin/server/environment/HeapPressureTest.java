package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HeapPressureTest {
  private static final Duration MOMENT = Duration.ofMillis(10);

  private final Heap heap = new Heap();
  private final HeapPressure room = new HeapPressure(heap, () -> heap.nanos);

  private static final class Heap implements HeapPressure.Heap {
    private long nanos;
    private long cpuNanos;
    private Duration waitsForCpu = Duration.ZERO;
    private Duration works = Duration.ZERO;
    private long lasting;
    private long garbage;
    private long live;
    private int collections;

    @Override
    public long size() {
      return 1_000;
    }

    @Override
    public long used() {
      return lasting + garbage;
    }

    @Override
    public long collected() {
      collections++;
      cpuNanos += works.toNanos();
      nanos += works.plus(waitsForCpu).toNanos();
      garbage = 0;
      live = lasting;
      return live;
    }

    @Override
    public long live() {
      return live;
    }
  }

  private boolean isFullAfter(Duration pause) {
    heap.nanos += pause.toNanos();
    return room.getAsBoolean();
  }

  @Test
  void garbageIsCollectedBeforeAnythingIsRefused() {
    heap.lasting = 500;
    heap.garbage = 349;
    assertThat(isFullAfter(MOMENT)).isFalse();
    assertThat(heap.collections).isZero();
    heap.garbage = 400;
    assertThat(isFullAfter(MOMENT)).isFalse();
    assertThat(heap.collections).isOne();
  }

  @Test
  void nearTheThresholdCollectionsAreSpacedOut() {
    heap.lasting = 800;
    heap.garbage = 100;
    assertThat(isFullAfter(MOMENT)).isFalse();
    heap.garbage = 99;
    assertThat(isFullAfter(MOMENT)).isFalse();
    assertThat(heap.collections).isOne();
    heap.lasting = 900;
    assertThat(isFullAfter(MOMENT)).isTrue();
    assertThat(heap.collections).isEqualTo(2);
  }

  @Test
  void aFullHeapIsRecheckedSoonAndThenOnceAMinute() {
    heap.lasting = 900;
    assertThat(isFullAfter(MOMENT)).isTrue();
    for (int pause : new int[] {5, 10, 20, 40, 60, 60}) {
      int before = heap.collections;
      assertThat(isFullAfter(Duration.ofSeconds(pause).minusNanos(1))).isTrue();
      assertThat(heap.collections).isEqualTo(before);
      assertThat(isFullAfter(Duration.ofNanos(1))).isTrue();
      assertThat(heap.collections).isEqualTo(before + 1);
    }
    heap.lasting = 200;
    heap.garbage = 700;
    assertThat(isFullAfter(Duration.ofMinutes(1))).isFalse();
  }

  @Test
  void aCollectionIsNotRepeatedToTrimTheHeap() {
    var trimmer = new HeapTrimmer(heap, () -> heap.nanos, () -> heap.cpuNanos);
    heap.lasting = 100 << 20;
    assertThat(isFullAfter(MOMENT)).isTrue();

    trimmer.run();

    assertThat(heap.collections).isOne();
  }

  @Test
  void thisProcessHasRoom() {
    assertThat(HeapPressure.ofThisProcess().getAsBoolean()).isFalse();
  }

  @Test
  void garbageIsCollectedLongBeforeTheHeapIsFull() {
    heap.lasting = 100 << 20;
    var old = new HeapTrimmer(heap, () -> heap.nanos, () -> heap.cpuNanos);
    heap.garbage = 24 << 20;
    old.run();
    assertThat(heap.collections).isZero();

    heap.garbage = 25 << 20;
    old.run();
    assertThat(heap.garbage).isZero();
  }

  @Test
  void aCollectionThatWaitedForTheCpuPostponesTheNextOnlyByItsWork() {
    var trimmer = new HeapTrimmer(heap, () -> heap.nanos, () -> heap.cpuNanos);
    heap.works = Duration.ofMillis(50);
    heap.waitsForCpu = Duration.ofSeconds(3);
    for (int second = 0; second <= 10; second++) {
      heap.garbage = 50 << 20;
      trimmer.run();
      assertThat(heap.collections).isEqualTo(second < 7 ? 1 : 2);
      heap.nanos += Duration.ofSeconds(1).toNanos();
    }
  }
}
