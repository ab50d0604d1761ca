package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Time ranges of series and label requests. Prometheus 2.42 gave the same `/series` results for
/// the same data directory.
final class SeriesRangesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final String ANY = "match%5B%5D=%7B__name__%3D~%22.%2B%22%7D";

  @TempDir private Path folder;
  private StoreApi api;

  @BeforeEach
  void open() throws Exception {
    api = new StoreApi(folder, NOW);
  }

  @AfterEach
  void close() throws IOException {
    api.close();
  }

  /// Adds two series with a sample every five minutes, one of which ends early. Times are in
  /// minutes before now.
  private void fill(int since, int ended) {
    for (int ago = since; ago >= 0; ago -= 5) {
      Instant at = NOW.minus(Duration.ofMinutes(ago));
      api.add(Labels.of("__name__", "lives"), at, 1);
      if (ago >= ended) {
        api.add(Labels.of("__name__", "ended"), at, 1);
      }
    }
  }

  private String list(String path, int from, int to) throws Exception {
    Instant start = NOW.minus(Duration.ofMinutes(from));
    Instant end = NOW.minus(Duration.ofMinutes(to));
    String response = api.get(path + "?" + ANY + "&start=" + start + "&end=" + end);
    assertThat(response).startsWith("200 {\"status\":\"success\",\"data\":[");
    return response.replaceAll("^.*\\[|].*$|\"", "").replace("__name__:", "");
  }

  /// The first call closes a range, and the second writes it.
  private void writeBlocks() throws IOException {
    api.store().maintain(NOW);
    api.store().maintain(NOW);
    assertThat(api.store().blocks()).isNotEmpty();
  }

  @Test
  void headSeriesAreFilteredByTime() throws Exception {
    fill(100, 50);
    for (String path : List.of("series", "label/__name__/values")) {
      assertThat(list(path, 10, 0)).doesNotContain("ended").contains("lives");
      assertThat(list(path, 60, 50)).contains("ended").contains("lives");
      assertThat(list(path, 2_900, 2_880)).isEmpty();
      assertThat(list(path, -10, -20)).isEmpty();
    }
    assertThat(list("labels", 10, 0)).isEqualTo("__name__");
    assertThat(list("labels", 2_900, 2_880)).isEmpty();
  }

  @Test
  void blockSeriesAreFilteredByTime() throws Exception {
    fill(600, 500);
    writeBlocks();
    assertThat(list("series", 490, 480)).isEqualTo("{lives}");
    assertThat(list("series", 600, 480)).isEqualTo("{ended},{lives}");
    assertThat(list("series", 600, 0)).isEqualTo("{ended},{lives}");
  }

  @Test
  void fullyDeletedSeriesAreNotListed() throws Exception {
    fill(600, 500);
    writeBlocks();
    List<Matcher> ended = List.of(Matcher.equal("__name__", "ended"));
    api.store().delete(ended, Long.MIN_VALUE, Long.MAX_VALUE);
    assertThat(list("series", 600, 0)).isEqualTo("{lives}");
  }
}
