package tocsin.storage.otlp;

import com.sun.management.ThreadMXBean;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import tocsin.memory.MemoryBudget;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// Compares the receiver with [GeneratedDecoder], from a request's bytes to the commit. The two
/// take turns on the same requests, each with its own store. Run it with `benchmarks/otlp`.
public final class OtlpDecoderBenchmark {
  private static final long START = 1_767_225_600_000L;
  private static final int WARM_UP = 1000;
  private static final int MEASURED = 1000;
  private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private OtlpDecoderBenchmark() {}

  /// The argument is an empty folder for the stores.
  public static void main(String[] arguments) throws Exception {
    compare(Path.of(arguments[0], "numbers"), false);
    compare(Path.of(arguments[0], "mixed"), true);
    emptyPoints();
  }

  private static LocalStore open(Path folder) throws Exception {
    return LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1));
  }

  private static void compare(Path folder, boolean mixed) throws Exception {
    long end = START + (WARM_UP + MEASURED) * 1000L;
    long[][] nanos = new long[2][MEASURED];
    long[][] bytes = new long[2][MEASURED];
    try (LocalStore own = open(folder.resolve("own"));
        LocalStore generated = open(folder.resolve("generated"))) {
      var metadata = new Metadata(MemoryBudget.unlimited());
      var receiver =
          new OtlpReceiver(
              own,
              () -> Instant.ofEpochMilli(end),
              () -> OtlpTranslation.DEFAULT,
              new OtlpMetrics(new PrometheusRegistry()),
              new Metadata(MemoryBudget.unlimited()));
      for (int i = 0; i < WARM_UP + MEASURED; i++) {
        byte[] request = new GeneratedRequests(i, START + i * 1000L).request(mixed);
        for (int turn = 0; turn < 2; turn++) {
          int side = (i + turn) % 2;
          long allocated = THREAD.getCurrentThreadAllocatedBytes();
          long cpu = THREAD.getCurrentThreadCpuTime();
          if (side == 1) {
            GeneratedDecoder.write(request, generated, OtlpTranslation.DEFAULT, metadata, end);
          } else if (!receiver.write(request).equals(new OtlpOutcome.Read(0, ""))) {
            throw new IllegalStateException("request " + i + " was not stored");
          }
          if (i >= WARM_UP) {
            nanos[side][i - WARM_UP] = THREAD.getCurrentThreadCpuTime() - cpu;
            bytes[side][i - WARM_UP] = THREAD.getCurrentThreadAllocatedBytes() - allocated;
          }
        }
      }
    }
    print(folder.getFileName() + ", CPU ns a point", nanos);
    print(folder.getFileName() + ", allocated bytes a point", bytes);
  }

  private static void print(String what, long[][] bySide) {
    double own = median(bySide[0]) / GeneratedRequests.POINTS;
    double generated = median(bySide[1]) / GeneratedRequests.POINTS;
    System.out.printf(
        "%s: own %.0f, generated %.0f, ratio %.2f%n", what, own, generated, generated / own);
  }

  private static double median(long[] values) {
    Arrays.sort(values);
    return (double) values[values.length / 2];
  }

  /// The heap that the generated classes retain for a request of empty points.
  private static void emptyPoints() throws Exception {
    var gauge = new ProtoOut(1 << 21);
    for (int i = 0; i < 1 << 20; i++) {
      gauge.bytes(1, new byte[0]);
    }
    byte[] request = OtlpReceiverTest.request(new ProtoOut(64).text(1, "m").message(5, gauge));
    long before = liveHeap();
    var tree = ExportMetricsServiceRequest.parseFrom(request);
    try {
      System.out.printf(
          "empty points: generated classes retain %.0f bytes for each byte%n",
          (double) (liveHeap() - before) / request.length);
    } finally {
      Reference.reachabilityFence(tree);
      Reference.reachabilityFence(gauge);
    }
  }

  private static long liveHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
