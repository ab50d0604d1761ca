package tocsin.jepsen.container;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tocsin.jepsen.FaultRun;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.process.Product;

/// Members that run from the container image. `NamespacesIT` has more kinds of faults.
@Tag("containers")
@Isolated(FaultRun.ALONE)
@Tag("faults")
@Jvms(3)
final class ContainersIT {
  /// The schedule has one partition and then one kill.
  @Test
  void aPartitionAndAKillLoseNothing(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    var faults = List.of(Fault.KILL, Fault.ISOLATE);
    try (var containers = new Containers(Image.name(), 3)) {
      new FaultRun(new Product.Packaged(List.of()), Duration.ofSeconds(20), faults, false)
          .assertValid(containers.site(), folder);
    }
  }
}
