package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The guarantees of three members under a short, fixed fault schedule. A failed test keeps its
/// history.
@Isolated(
        "Members that other tests starve of CPU behave as if paused, and no checker knows of that")
public abstract class FaultsContract {
    private static final Duration LENGTH = Duration.ofSeconds(45);

    /// The environment of a run.
    public interface Place extends AutoCloseable {
        Site site();

        @Override
        void close();
    }

    /// A place with so many hosts.
    protected abstract Place place(int hosts);

    protected abstract Product product();

    /// Seed 1 injects all four faults, some in pairs.
    @Test
    void partitionsKillsAndPausesLoseNothing(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        judge(folder, 1, List.of(Fault.KILL, Fault.ISOLATE, Fault.PAUSE, Fault.HALVES));
    }

    /// Seed 1 injects all three faults, some in pairs.
    @Test
    void changesLatePacketsAndALostStorageLoseNothing(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        judge(folder, 1, List.of(Fault.DELAY, Fault.STORAGE_DOWN, Fault.ROLLING_CHANGE));
    }

    private void judge(Path folder, long seed, List<Fault> faults) {
        var settings = new Run.Settings(product(), seed, LENGTH, faults, true);
        try (var place = place(3 + settings.spares())) {
            assertThat(new Run(settings, folder).on(place.site()).verdicts())
                    .anyMatch(verdict -> verdict.checker().equals("configs"))
                    .allSatisfy(verdict ->
                            assertThat(verdict.result())
                                    .as("%s in %s", verdict, folder)
                                    .isEqualTo(Verdict.Result.VALID));
        }
    }
}
