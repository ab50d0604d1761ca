package tocsin.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.storage.remote.QueryResponse.Point;
import tocsin.storage.remote.QueryResponse.Series;

class QueryResponseTest {
  private static QueryResponse response(String body) {
    return QueryResponse.of(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static List<Series> series(String type, String result) throws IOException {
    return response(
            "{'status':'success','data':{'resultType':'%s','result':%s}}".formatted(type, result))
        .series();
  }

  @Test
  void floatsAndHistogramsOfASeriesAreInTimeOrder() throws IOException {
    String result = "[{'metric':{'a':'b'},'values':[[1.001,'1'],[3,'2']],'histograms':[[2,{}]]}]";
    Series series = series("matrix", result).getFirst();
    assertThat(series.labels()).isEqualTo(Labels.of("a", "b"));
    assertThat(series.points())
        .extracting(Point::millis, Point::isHistogram)
        .containsExactly(tuple(1_001L, false), tuple(2_000L, true), tuple(3_000L, false));
  }

  @ParameterizedTest
  @CsvSource({"+Inf, Infinity", "-Inf, -Infinity", "NaN, NaN", "1.5e3, 1500"})
  void aScalarIsASeriesWithoutLabels(String text, Double expected) throws IOException {
    Series series = series("scalar", "[1,'" + text + "']").getFirst();
    Point point = series.points().getFirst();
    assertThat(series.labels()).isEqualTo(Labels.EMPTY);
    assertThat(List.of(QueryResponse.number(point.value()), point.numberOrNaN()))
        .containsExactly(expected, expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "[1]", "['1','1']", "[1,1]", "[1e999,'1']", "[1,'1','1']"})
  void aMalformedSampleIsAnErrorThatNamesItsSeries(String pair) {
    assertThatThrownBy(() -> series("vector", "[{'metric':{'a':'b'},'value':" + pair + "}]"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("invalid sample of {a=\"b\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>", "[]", "{'status':'succ"})
  void aForeignBodyIsNeitherASuccessNorAnErrorOfTheApi(String body) {
    assertThat(response(body).isSuccess()).isFalse();
    assertThat(response(body).errorType()).isEmpty();
  }
}
