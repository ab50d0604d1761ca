package tocsin.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

final class ExpositionTest {
  private static String text(String accept, List<FederatedSample> samples, Labels external)
      throws IOException {
    var out = new ByteArrayOutputStream();
    Exposition.negotiate(List.of(accept.split(","))).write(samples, external, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void eachLiveSeriesHasItsNewestSampleOnce(@TempDir Path folder) throws Exception {
    var up = Labels.of("__name__", "up", "Zone", "a\"b\\\n", "instance", "i", "site", "own");
    var ended = Labels.of("__name__", "ended", "site", "x");
    var custom =
        new FloatHistogram(
            FloatHistogram.CounterResetHint.UNKNOWN,
            FloatHistogram.CUSTOM_BUCKETS_SCHEMA,
            0,
            0,
            5,
            7.5,
            new Spans(new int[] {0, 1}, new int[] {1, 1}),
            new double[] {2, 3},
            Spans.NONE,
            new double[0],
            new double[] {0.5, 1});
    try (var store =
        LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1))) {
      store.append(
          List.of(
              new Sample(Labels.of("__name__", "old", "site", "x"), 1000, 1),
              new Sample(up, 2000, 0),
              new Sample(up, 3000, Double.POSITIVE_INFINITY),
              new Sample(up, 9000, 2),
              new Sample(ended, 2000, 1),
              new Sample(ended, 3000, StaleMarker.VALUE),
              new Sample(Labels.of("__name__", "h"), 3000, 0, custom)));
      var selectors = List.of(Parser.selector("{site!=''}"), Parser.selector("{__name__=~'up|h'}"));

      List<FederatedSample> samples =
          FederatedSample.select(store, selectors, 1000, 4000, CancellationCheck.ENDLESS);

      assertThat(text("*/*", samples, Labels.of("site", "eu")))
          .isEqualTo(
              """
              # TYPE h histogram
              h_bucket{site="eu",instance="",le="0.5"} 2 3000
              h_bucket{site="eu",instance="",le="1"} 2 3000
              h_bucket{site="eu",instance="",le="+Inf"} 5 3000
              h_sum{site="eu",instance=""} 7.5 3000
              h_count{site="eu",instance=""} 5 3000
              # TYPE up untyped
              up{Zone="a\\"b\\\\\\n",instance="i",site="own"} +Inf 3000
              """);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          text/plain|a_b_c{instance="i",__="x"} 1 5
          application/openmetrics-text;escaping=allow-utf-8,text/plain|{"a.b_c",instance="i","ö:"="x"} 1 5
          text/plain; escaping=dots|a_dot_b__c{instance="i",____="x"} 1 5
          text/plain;escaping=values|U__a_2e_b__c{instance="i",U___f6__3a_="x"} 1 5
          """)
  void namesAreEscapedAsTheScraperAsks(String accept, String line) throws Exception {
    var sample =
        new FederatedSample(Labels.of("__name__", "a.b_c", "instance", "i", "ö:", "x"), 5, 1, null);

    assertThat(text(accept, List.of(sample), Labels.EMPTY).lines()).last().isEqualTo(line);
  }
}
