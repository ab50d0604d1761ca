package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;

/// Three members under the fault schedule of seed 1.
///
/// @param combined whether some faults come in pairs
public record FaultRun(Product product, Duration length, List<Fault> faults, boolean combined) {
  /// Why these tests must run alone.
  public static final String ALONE =
      "Members that other tests starve of CPU behave as if paused, and no checker knows of"
          + " that";

  /// Expects that every checker passes. The history is kept in the folder.
  public void assertValid(Site site, Path folder) {
    var settings = new Run.Settings(product, 1, length, faults, combined);
    assertThat(new Run(settings, folder).on(site).verdicts())
        .anyMatch(verdict -> verdict.checker().equals("configs"))
        .anyMatch(verdict -> verdict.checker().equals("events"))
        .allSatisfy(verdict ->
            assertThat(verdict.result())
                .as("%s in %s", verdict, folder)
                .isEqualTo(Verdict.Result.VALID));
  }
}
