package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Goes back to a real Alertmanager, and then forward again, on one data directory.
@Tag("peers")
class RollbackTest {
  @TempDir Path root;

  private final List<String> expected = new ArrayList<>();

  @Test
  void switchingBackAndForthLosesNoPageRepeatsNoneAndRevivesNoSilence() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint first = site.alertmanager("data");
      String unmuted = first.silence("Unmuted");
      first.fire("Steady/ü", "Returns/1", "Unseen/1", "Partly/1", "Partly/2");
      eventually(() -> assertThat(Set.copyOf(site.pages())).hasSize(4));
      site.awaitFlushes(first, "First");
      site.stop(first);
      // Alertmanager may have sent the alerts of one group separately.
      expected.addAll(site.pages());

      Endpoint tocsin = site.tocsin("data");
      tocsin.send("DELETE", "/api/v2/silence/" + unmuted, "");
      tocsin.silence("Muted");
      String expiredLater = tocsin.silence("ExpiredLater");
      tocsin.fire("Steady/ü", "Partly/1", "New/1", "Ends/1", "Flaps/1", "Muted/1");
      tocsin.resolve("Returns/1");
      expect(site, "Returns resolved", "New firing", "Ends firing", "Flaps firing");
      site.awaitFlushes(tocsin, "Second");
      Set<JsonNode> silences = tocsin.silences();
      site.stop(tocsin);
      assertThat(export()).isZero();

      Endpoint back = site.alertmanager("data");
      assertThat(back.silences()).hasSize(3).isEqualTo(silences);
      back.fire("Steady/ü", "Unseen/1", "Partly/1", "Partly/2", "New/1", "Muted/1");
      back.fire("Returns/1", "Unmuted/1", "ExpiredLater/1");
      back.resolve("Ends/1", "Flaps/1");
      expect(site, "Returns firing", "Unmuted firing", "Ends resolved", "Flaps resolved");
      back.resolve("ExpiredLater/1");
      site.awaitFlushes(back, "Third");
      back.send("DELETE", "/api/v2/silence/" + expiredLater, "");
      back.silence("MutedLater");
      silences = back.silences();
      site.stop(back);
      assertThat(export()).as("Alertmanager's files are newer").isOne();

      Endpoint again = site.tocsin("data");
      assertThat(again.silences()).isEqualTo(silences);
      again.fire("Steady/ü", "Unseen/1", "Partly/1", "Partly/2", "New/1", "Returns/1");
      again.fire("Unmuted/1", "Muted/1", "MutedLater/1", "ExpiredLater/1", "Flaps/1");
      expect(site, "ExpiredLater firing", "Flaps firing");
      site.awaitFlushes(again, "Fourth");
      expect(site);
    }
  }

  @Test
  void aSilenceThatWasCopiedUnderANewIdAndExpiredStaysExpired() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint tocsin = site.tocsin("data");
      tocsin.silence("Copied");
      tocsin.silence("NotCopied");
      site.stop(tocsin);

      Endpoint back = site.alertmanager("data");
      back.send("DELETE", "/api/v2/silence/" + back.silence("Copied"), "");
      site.stop(back);

      Endpoint again = site.tocsin("data");
      again.fire("Copied/1", "NotCopied/1");
      site.awaitFlushes(again, "Canary");
      expect(site, "Copied firing");
    }
  }

  private int export() {
    return Cli.runSilently("export", "--storage.path=" + root.resolve("data"));
  }

  /// Waits until exactly these pages have arrived, besides those that were expected earlier.
  private void expect(Installation site, String... pages) throws Throwable {
    expected.addAll(List.of(pages));
    eventually(() -> assertThat(site.pages()).containsExactlyInAnyOrderElementsOf(expected));
  }
}
