package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tocsin.json.GoJson;
import tocsin.promql.eval.Points;
import tocsin.promql.eval.Result.Point;

final class SampleArrayWriterTest {
  private static final double[] ODD = {
    0.0,
    -0.0,
    1,
    -1,
    9,
    10,
    99,
    100,
    -100,
    0.5,
    1e14,
    999_999_999_999_999.0,
    1e15,
    -1e15,
    1e16,
    1e21,
    1e-7,
    0x1p53,
    0x1p62,
    0x1p63,
    0x1p64,
    -0x1p63,
    Double.NaN,
    Double.MAX_VALUE,
    Double.MIN_VALUE,
    Double.POSITIVE_INFINITY,
    Double.NEGATIVE_INFINITY
  };

  /// Writes each series twice, so that the second uses the cached timestamps.
  private static void assertWritten(List<List<Point>> all) throws IOException {
    var out = new ByteArrayOutputStream();
    var expected = new ArrayList<String>();
    GoJson.PROMETHEUS.write(
        out,
        json -> {
          var writer = new SampleArrayWriter(json);
          json.writeStartArray();
          for (List<Point> series : all) {
            Points points = Points.of(series);
            for (int i = 0; i < 2; i++) {
              json.writeStartObject();
              writer.write(points);
              json.writeEndObject();
              expected.add(expected(series));
            }
          }
          json.writeEndArray();
        });
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("[" + String.join(",", expected) + "]");
  }

  private static String expected(List<Point> series) {
    return series.stream()
        .map(point ->
            "["
                + Numbers.time(point.timestampMillis())
                + ",\""
                + Numbers.sample(point.value())
                + "\"]")
        .collect(Collectors.joining(",", "{\"values\":[", "]}"));
  }

  @Test
  void valuesMatchTheGeneralNumberFormat() throws IOException {
    var random = new Random(9);
    var points = new ArrayList<Point>();
    for (int i = 0; i < 20_000; i++) {
      double value =
          switch (random.nextInt(4)) {
            case 0 -> ODD[random.nextInt(ODD.length)];
            case 1 -> random.nextInt(-2_000, 2_000);
            case 2 -> random.nextLong() / Math.pow(10, random.nextInt(20));
            default -> Math.rint(random.nextLong() / Math.pow(10, random.nextInt(20)));
          };
      points.add(new Point(i, value, null));
    }
    assertWritten(List.of(points));
  }

  @Test
  void plainNotationPreservesEveryDigit() {
    var random = new Random(10);
    for (int i = 0; i < 20_000; i++) {
      double value = (random.nextInt(2_000) - 1_000) * Math.pow(10, random.nextInt(-30, 30));
      double odd = random.nextDouble() * value;
      for (double each : new double[] {value, odd}) {
        String exact = new BigDecimal(Double.toString(each)).stripTrailingZeros().toPlainString();
        assertThat(Numbers.plain(each)).isEqualTo(each == 0 ? sign(each) + "0" : exact);
      }
    }
  }

  private static String sign(double zero) {
    return 1 / zero < 0 ? "-" : "";
  }

  @Test
  void eachSeriesHasItsOwnTimestamps() throws IOException {
    var all = new ArrayList<List<Point>>();
    for (int series = 0; series < 50; series++) {
      long start = series % 3 == 0 ? -1_000 : 1_767_225_600_000L + series;
      List<Point> points =
          LongStream.range(0, 40).mapToObj(i -> new Point(start + 77 * i, i, null)).toList();
      all.add(points);
    }
    assertWritten(all);
  }
}
