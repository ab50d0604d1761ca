package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Which series there were in a range. What `/series` gives was the same by a Prometheus 2.42 over
/// the same folder.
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

    /// Two series with a sample each five minutes, both since some minutes ago, one of which ended.
    private void fill(int since, int ended) {
        for (int ago = since; ago >= 0; ago -= 5) {
            Instant at = NOW.minus(Duration.ofMinutes(ago));
            api.add(Labels.of("__name__", "lives"), at, 1);
            if (ago >= ended) {
                api.add(Labels.of("__name__", "ended"), at, 1);
            }
        }
    }

    private String ask(String path, int from, int to) throws Exception {
        Instant start = NOW.minus(Duration.ofMinutes(from));
        Instant end = NOW.minus(Duration.ofMinutes(to));
        String answer = api.get(path + "?" + ANY + "&start=" + start + "&end=" + end);
        assertThat(answer).startsWith("200 {\"status\":\"success\",\"data\":[");
        return answer.replaceAll("^.*\\[|].*$|\"", "").replace("__name__:", "");
    }

    /// A range is closed by one call, and written by the next.
    private void writeBlocks() throws IOException {
        api.store().maintain(NOW);
        api.store().maintain(NOW);
        assertThat(api.store().blocks()).isNotEmpty();
    }

    @Test
    void seriesThatEndedAreThoseOfTheirTime() throws Exception {
        fill(100, 50);
        for (String path : List.of("series", "label/__name__/values")) {
            assertThat(ask(path, 10, 0)).doesNotContain("ended").contains("lives");
            assertThat(ask(path, 60, 50)).contains("ended").contains("lives");
            assertThat(ask(path, 2_900, 2_880)).isEmpty();
            assertThat(ask(path, -10, -20)).isEmpty();
        }
        assertThat(ask("labels", 10, 0)).isEqualTo("__name__");
        assertThat(ask("labels", 2_900, 2_880)).isEmpty();
    }

    @Test
    void seriesOfBlocksAreThoseOfTheirTime() throws Exception {
        fill(600, 500);
        writeBlocks();
        assertThat(ask("series", 490, 480)).isEqualTo("{lives}");
        assertThat(ask("series", 600, 480)).isEqualTo("{ended},{lives}");
        assertThat(ask("series", 600, 0)).isEqualTo("{ended},{lives}");
    }

    @Test
    void seriesOfWhichAllIsDeletedAreGone() throws Exception {
        fill(600, 500);
        writeBlocks();
        List<Matcher> ended = List.of(Matcher.equal("__name__", "ended"));
        api.store().delete(ended, Long.MIN_VALUE, Long.MAX_VALUE);
        assertThat(ask("series", 600, 0)).isEqualTo("{lives}");
    }
}
