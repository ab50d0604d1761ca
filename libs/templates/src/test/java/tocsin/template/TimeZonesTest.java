package tocsin.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.gotemplate.Limits;
import tocsin.labels.Labels;

final class TimeZonesTest {
  @ParameterizedTest
  @CsvSource({
    "EST, 07:00 EST",
    "MST, 05:00 MST",
    "HST, 02:00 HST",
    "ROC, 20:00 CST",
    "GMT+0, 12:00 GMT",
    "EST5EDT, 08:00 EDT",
    "Europe/Dublin, 13:00 IST",
    "posix/Europe/Berlin, 14:00 CEST"
  })
  void templatesAcceptLegacyNames(String zone, String expected) throws TemplateException {
    var templates =
        GoTemplates.load(
            List.of(), InstantSource.fixed(Instant.parse("2040-07-01T12:00:00Z")), Limits.DEFAULT);
    var data =
        TemplateData.of(
            new TemplateData.Facts(
                "r",
                "firing",
                List.of(),
                "",
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                "",
                ""));
    assertThat(templates.expandText("{{ now | tz `" + zone + "` | date `15:04 MST` }}", data))
        .isEqualTo(expected);
  }

  @Test
  @Tag("peers")
  void everyNameInTheSystemDatabaseResolves() throws IOException {
    List<String> names =
        Files.readAllLines(Path.of("/usr/share/zoneinfo/tzdata.zi")).stream()
            .filter(line -> line.matches("[ZL] .*"))
            .map(line -> line.split(" ", -1)[line.startsWith("Z") ? 1 : 2])
            .toList();
    assertThat(names)
        .hasSizeGreaterThan(400)
        .allSatisfy(name -> assertThat(TimeZones.of(name)).isNotNull());
  }
}
