package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;

/// Extreme timestamps get a result or a clear error.
final class FarTimesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String ALL_TIME = "start=-9007199254740991&end=9007199254740991";
  private static final String UPSTREAMS =
      "start=-292273086-05-16T16:47:06Z&end=292277025-08-18T07:12:54.999999999Z";

  @TempDir private Path folder;
  private StoreApi api;

  @BeforeEach
  void open() throws Exception {
    api = new StoreApi(folder, NOW);
    api.add(Labels.of("__name__", "m"), NOW, 1);
  }

  @AfterEach
  void close() throws IOException {
    api.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "60", "800000000"})
  void theWidestRangeExceedsThePointLimit(String step) throws Exception {
    assertThat(api.get("query_range?query=1&" + ALL_TIME + "&step=" + step))
        .startsWith("400 ")
        .contains("exceeded maximum resolution of 11,000 points per timeseries");
  }

  @Test
  void instantQueriesHandleExtremeTimes() throws Exception {
    assertThat(api.get("query?query=1&time=9007199254740991"))
        .contains("\"result\":[9007199254740991,\"1\"]");
    assertThat(api.get("query?query=m&time=-9007199254740991"))
        .startsWith("200 ")
        .contains("\"result\":[]");
    assertThat(api.get("query?query=m&time=9223372036854775"))
        .startsWith("422 ")
        .contains("out of range");
  }

  @ParameterizedTest
  @ValueSource(strings = {ALL_TIME, UPSTREAMS, "start=-9223372036854775.808"})
  void theWidestRangeIncludesAllSeries(String range) throws Exception {
    assertThat(api.get("series?match[]=m&".replace("[]", "%5B%5D") + range))
        .endsWith("\"data\":[{\"__name__\":\"m\"}]}");
    assertThat(api.get("labels?" + range)).endsWith("\"data\":[\"__name__\"]}");
    assertThat(api.get("label/__name__/values?" + range)).endsWith("\"data\":[\"m\"]}");
    assertThat(api.get("query_exemplars?query=m&" + range)).startsWith("200 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e999999999", "1e-999999999", "%2B999999999-01-01T00:00:00Z", "9e18"})
  void unrepresentableTimesAreRejected(String time) throws Exception {
    assertThat(api.get("query?query=1&time=" + time)).startsWith("400 ").contains("timestamp");
    assertThat(api.get("labels?start=" + time)).startsWith("400 ");
    assertThat(api.get("query_range?query=1&start=0&end=1&step=" + time)).startsWith("400 ");
  }
}
