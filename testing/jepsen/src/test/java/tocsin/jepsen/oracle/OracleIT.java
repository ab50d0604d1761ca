package tocsin.jepsen.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import tocsin.jepsen.check.Verdict;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

@Tag("peers")
@Order(2)
final class OracleIT {
    @Test
    void theSameAlertsFireAndResolveAsInPrometheus(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        var faults =
                List.of(
                        SampleFault.KILL,
                        SampleFault.DISK_WIPE,
                        SampleFault.UNFED_MEMBER,
                        SampleFault.SENDER_LAG,
                        SampleFault.REPLICA_FAILOVER);
        Verdict verdict = new OracleRun(folder, 1, Duration.ZERO, faults, 100, List.of()).run();
        assertThat(verdict.result())
                .as("%s in %s", verdict, folder)
                .isEqualTo(Verdict.Result.VALID);
    }
}
