package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;
import tocsin.server.flags.CommandLineReader;

/// The files from which a new installation starts.
final class ShippedFlagsTest {
  @ParameterizedTest
  @CsvSource({
    "deploy/linux/etc/default/tocsin, ARGS=, JVM",
    "docs/guides/switch-systemd.md, ARGS=, END",
    "deploy/compose/compose.yaml, command:, volumes:",
    "docs/guides/switch-compose.md, command:, volumes:"
  })
  void theFlagsAreValidAndAllowNoOtherSite(String file, String start, String end) {
    String text = Manual.read(Manual.ROOT.resolve(file)).split(start, 2)[1].split(end, 2)[0];
    String[] flags =
        Pattern.compile("--[^\\s\"]+")
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .toArray(String[]::new);
    assertThat(flags).noneMatch(flag -> flag.startsWith("--web.cors.origin"));
    assertThat(CommandLineReader.read(flags)).isInstanceOf(CommandLineReader.Request.Serve.class);
  }

  @Test
  void theFilesOfTheComposeExampleAreValid() {
    String folder = Manual.ROOT + "/deploy/compose/";
    assertThat(Cli.runSilently("check-config", "--strict", folder + "tocsin/alertmanager.yml"))
        .isZero();
    assertThat(Cli.runSilently("check", "config", folder + "prometheus/prometheus.yml")).isZero();
  }
}
