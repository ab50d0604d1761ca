package tocsin.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.simulation.Register.Value;
import tocsin.testkit.SimLoop;

/// Measures anti-entropy traffic by map size and number of differences (`Costs compare 1000
/// 1000000`), and the recovery of a million entries from a log (`Costs recover FOLDER`).
public final class Costs {
  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimNetwork network = new SimNetwork(loop, random.split());
  private final SimDisk first = new SimDisk(loop, random.split());
  private final SimDisk second = new SimDisk(loop, random.split());

  private Costs() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments[0].equals("recover")) {
      recover(Path.of(arguments[1]), 1_000_000);
      return;
    }
    System.out.println("entries  differences  bytes  repaired");
    int most = Integer.parseInt(arguments[2]);
    for (int entries = Integer.parseInt(arguments[1]); entries <= most; entries *= 10) {
      var costs = new Costs();
      costs.fill(entries);
      for (int differences : new int[] {0, 1, 10, 100, 1_000}) {
        costs.compare(entries, differences);
      }
      costs.join(entries);
    }
  }

  private void fill(int entries) {
    var a = new MeshMember("a", loop, network, first, Duration.ZERO);
    for (int i = 0; i < entries; i++) {
      a.map().put("key" + i, new Value(i, "x".repeat(100)));
    }
    loop.advance(Duration.ofSeconds(1));
    var b = new MeshMember("b", loop, network, second, Duration.ZERO);
    untilEqual(a, b);
    a.crash();
    b.crash();
  }

  /// The time until both members are equal.
  private Duration untilEqual(MeshMember one, MeshMember other) {
    Instant started = loop.now();
    while (!one.digest().equals(other.digest())) {
      loop.advance(Duration.ofMillis(100));
    }
    return Duration.between(started, loop.now());
  }

  private void join(int entries) {
    var a = new MeshMember("a", loop, network, first, Duration.ZERO);
    loop.advance(Duration.ofSeconds(5));
    long before = network.bytes();
    var disk = new SimDisk(loop, random.split());
    Duration took = untilEqual(a, new MeshMember("c", loop, network, disk, Duration.ZERO));
    System.out.printf(
        "%7d entries copied to an empty member: %d MB, %d ms%n",
        entries, (network.bytes() - before) >> 20, took.toMillis());
  }

  private void compare(int entries, int differences) {
    var a = new MeshMember("a", loop, network, first, Duration.ZERO);
    var b = new MeshMember("b", loop, network, second, Duration.ZERO);
    loop.advance(Duration.ofSeconds(20));
    network.cut("a", "b");
    network.cut("b", "a");
    loop.advance(Duration.ofSeconds(5));
    b.crash();
    for (int i = 0; i < differences; i++) {
      String key = "key" + random.nextInt(entries);
      a.map().put(key, new Value(loop.now().toEpochMilli() + i, "y".repeat(100)));
    }
    loop.advance(Duration.ofSeconds(5));
    a.crash();
    network.healAll();
    var again = new MeshMember("a", loop, network, first, Duration.ZERO);
    var returned = new MeshMember("b", loop, network, second, Duration.ZERO);
    long before = network.bytes();
    loop.advance(Duration.ofSeconds(4));
    long bytes = network.bytes() - before;
    System.out.printf(
        "%7d %12d %9d  %s%n",
        entries,
        differences,
        bytes,
        again.map().size() == entries && again.digest().equals(returned.digest()));
    again.crash();
    returned.crash();
  }

  private static void recover(Path folder, int entries) throws IOException, InterruptedException {
    Files.createDirectories(folder);
    byte[][] records = records(entries);
    try (var writer = new DiskThread("disk")) {
      DurableLog log = DurableLog.open(folder.resolve("registers"), writer);
      long started = System.nanoTime();
      var done = new CountDownLatch(1);
      for (int i = 0; i < entries; i += 50_000) {
        for (int j = i; j < Math.min(entries, i + 50_000); j++) {
          log.append(records[j], _ -> {});
        }
        var written = new CountDownLatch(1);
        log.barrier(_ -> written.countDown());
        written.await();
      }
      log.barrier(_ -> done.countDown());
      done.await();
      System.out.printf(
          "written: %d entries, %d MB, %d ms%n",
          entries, log.size() >> 20, (System.nanoTime() - started) / 1_000_000);
    }
    for (int round = 0; round < 3; round++) {
      try (var writer = new DiskThread("disk")) {
        long started = System.nanoTime();
        long spent = processorMillis();
        var recovered =
            MeshMember.over(map -> DurableLog.open(folder.resolve(map), writer), new SimLoop());
        System.out.printf(
            "recovered: %d entries, %d ms, %d ms of CPU%n",
            recovered, (System.nanoTime() - started) / 1_000_000, processorMillis() - spent);
      }
    }
  }

  private static long processorMillis() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  /// The log records of this many entries.
  private static byte[][] records(int entries) throws IOException {
    var loop = new SimLoop();
    byte[][] records = new byte[entries][];
    var network = new SimNetwork(loop, new SplittableRandom(1));
    var disk = new SimDisk(loop, new SplittableRandom(1));
    var member = new MeshMember("a", loop, network, disk, Duration.ZERO);
    for (int i = 0; i < entries; i++) {
      member.map().put("key" + i, new Value(i, "x".repeat(200)));
    }
    loop.advance(Duration.ofSeconds(30));
    int[] next = {0};
    disk.open("registers").recover(record -> records[next[0]++] = record);
    return records;
  }
}
