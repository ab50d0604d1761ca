package tocsin.jepsen.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.check.Verdict;

@Tag("peers")
@Tag("namespaces")
@Isolated("The oracle must get each sample in time, and pages have deadlines")
@Tag("faults")
@Jvms(3)
final class OracleIT {
  @Test
  void notificationsAndRuleResultsAreThoseOfPrometheus(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    // The short interval multiplies the load, so notifications get more than the usual second.
    var timing = new Timing(Duration.ofSeconds(2), Duration.ofSeconds(30), Duration.ofSeconds(5));
    // The first and last faults excuse no delay, so they add to the time without faults.
    var faults =
        List.of(
            SampleFault.REPLICA_FAILOVER,
            SampleFault.KILL,
            SampleFault.DISK_WIPE,
            SampleFault.SENDER_LAG,
            SampleFault.CUT_OFF,
            SampleFault.UNFED_MEMBER);
    Verdict verdict =
        new OracleRun(folder, 1, timing, Duration.ZERO, faults, 2100, List.of()).run();
    assertThat(verdict.result()).as("%s in %s", verdict, folder).isEqualTo(Verdict.Result.VALID);
  }
}
