package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.process.Namespaces;
import tocsin.jepsen.process.Product;

/// Plain processes in network namespaces, under short, fixed fault schedules.
@Tag("namespaces")
@Isolated(FaultRun.ALONE)
@Tag("faults")
@Jvms(3)
final class NamespacesIT {
  /// The schedule has all four faults, some in pairs.
  @Test
  void partitionsKillsAndPausesLoseNothing(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    run(folder, Fault.KILL, Fault.ISOLATE, Fault.PAUSE, Fault.HALVES);
  }

  /// The schedule has all three faults, some in pairs.
  @Test
  @Tag("soak")
  void changesLatePacketsAndALostStorageLoseNothing(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    run(folder, Fault.DELAY, Fault.STORAGE_DOWN, Fault.ROLLING_CHANGE);
  }

  private static void run(Path folder, Fault... faults) {
    assertThat(Namespaces.impossible()).as("missing prerequisite").isEmpty();
    try (var network = new Namespaces(3)) {
      new FaultRun(new Product.Tocsin(List.of()), Duration.ofSeconds(45), List.of(faults), true)
          .assertValid(network.site(), folder);
    }
  }
}
