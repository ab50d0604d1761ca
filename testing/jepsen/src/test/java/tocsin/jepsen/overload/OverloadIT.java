package tocsin.jepsen.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.check.Verdict;

@Tag("long")
@Jvms(3)
final class OverloadIT {
  /// The tolerance is generous because CI machines are shared; `tocsin jepsen overload` checks the
  /// real one.
  @Test
  void aFloodedMemberKeepsPaging(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws IOException {
    Verdict verdict = new OverloadRun(folder, 1, 512, 3, 500, Duration.ofMinutes(1)).run();

    assertThat(verdict.result()).as("%s in %s", verdict, folder).isEqualTo(Verdict.Result.VALID);
  }
}
