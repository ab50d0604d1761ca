package tocsin.storage.openmetrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.storage.Mutants;

class SampleLineFuzzTest {
  @Test
  void aDamagedLineIsReadOrRefused() {
    var lines =
        List.of(
            "http_requests_total{path=\"/a\\\"\\n\",code=\"200\"} 17.5 1767225600.123",
            "{\"käse.zahl\",ä=\"ö\"} NaN 1767225600 # {trace=\"t\"} 0.5 1767225600.5",
            "up 1 1767225600");
    for (String line : lines) {
      int refused =
          Mutants.refused(
              line.getBytes(StandardCharsets.UTF_8),
              bytes -> SampleLine.read(new String(bytes, StandardCharsets.UTF_8), 1));
      assertThat(refused).isPositive();
    }
  }
}
