package tocsin.server.storages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;

class RemoteQueriesTest {
  private static QueryResult parse(int status, String body) {
    return RemoteQueries.parse(status, body.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void readsFloatsHistogramsAndWarnings() {
    QueryResult result =
        parse(
            200,
            """
            {"status": "success", "warnings": ["partial"], "data": {"resultType": "matrix", "result": [
              {"metric": {"job": "a"}, "values": [[2.5, "NaN"]], "histograms": [[1, {"count": "3"}]]}]}}
            """);
    assertThat(result.warnings()).containsExactly("partial");
    assertThat(result.series())
        .containsExactly(
            new Series(
                Labels.of("job", "a"),
                List.of(
                    new Point(1_000, "{\"count\":\"3\"}", true), new Point(2_500, "NaN", false))));
  }

  @Test
  void aFailureIsNeverAnEmptyResult() {
    assertThatThrownBy(() -> parse(400, "{\"status\":\"error\",\"error\":\"bad query\"}"))
        .hasMessageContaining("bad query");
    assertThatThrownBy(() -> parse(401, "<html>")).hasMessageContaining("status 401");
    assertThatThrownBy(() -> parse(200, "")).hasMessageContaining("not a query result");
  }
}
