package tocsin.rules.promql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.promql.value.SampleBuffer;

class SeriesLagTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          punctual                     | 15 15 15 15 15          | 14 |  0
          one sample is missing        | 15 15 15 15 15          | 16 | 16
          most samples are missing     | 15 45 30 60 45 30       | 20 | 20
          likewise, with some jitter   | 15.01 45 29.99 60 45 30 | 20 | 20
          no two are in a row          | 60 225 45 60 60 90 45   | 42 | 42
          irregular                    | 11 19 17 20 18 17       | 16 |  0
          irregular, with a long gap   | 11 19 17 36 18 13       | 35 | 0
          irregular, and stalled       | 11 19 17 36 18 13       | 50 | 50
          a shift, and then a stall    | 15 15 7 15 15 15        | 16 | 16
          a restart shifts the scrapes | 15 15 1 15 15 15        | 14 |  0
          likewise, by very little     | 15 15 0.1 15 15 15      | 14 |  0
          """)
  void aSeriesIsOverdueAfterItsInterval(String what, String gaps, long age, long lag) {
    var samples = new SampleBuffer();
    long time = 0;
    samples.add(time, 1);
    for (String seconds : gaps.split(" ", -1)) {
      time += Math.round(1000 * Double.parseDouble(seconds));
      samples.add(time, 1);
    }
    long at = time + 1000 * age;

    assertThat(new SeriesLag(samples).lastGap(at).length()).as(what).isEqualTo(1000 * lag);
  }
}
