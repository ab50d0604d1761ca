package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.flags.CommandLineReader;

class ProgramHelpTest {
  private static String output(String line) {
    return ProgramHelp.output(line.split(" ", -1)).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "de, demo",
    "--cl, --cluster.peer",
    "silence, expire",
    "silence e, expire",
    "silence --, --alertmanager.url",
    "silence add --, --comment",
    "silence add --, --author",
    "silence add --, --alertmanager.url",
    "config routes t, test",
    "--log.level, warn",
    "--log.level = w, warn",
    "--log.level=w, --log.level=warn",
    "--storage.path silence --, --rules"
  })
  void completesCommandsFlagsAndValues(String typed, String candidate) {
    assertThat(output("--completion-bash " + typed).lines()).contains(candidate);
  }

  @Test
  void helpOpensWithFirstStepsAndThenListsEverythingByTopic() {
    assertThat(CommandLineReader.read("--help")).isInstanceOf(CommandLineReader.Request.Help.class);
    String help = ProgramHelp.usage();
    assertThat(help.lines().limit(32).collect(Collectors.joining("\n")))
        .contains("tocsin demo", "--storage.path=", "--cluster.peer=", "/manual/");
    assertThat(CommandLineReader.definition().getCommandSpec().options())
        .allSatisfy(flag -> assertThat(help).contains(flag.longestName().substring(2)));
    assertThat(help)
        .doesNotContain("Other commands")
        .containsSubsequence("\nSilences\n", "  silence add ", "\nRunning a cluster\n", "  demo ")
        .containsSubsequence("\nQueries\n", "--query.timeout", "\nAccepted for", "--web.ui-path")
        .contains(
            "--cluster.peer=ADDRESS",
            "--web.route-prefix=PATH",
            "--data.retention=5d",
            "--query.max-concurrency=20",
            "--[no-]log.silences ");
  }

  @Test
  void leavesFileNamesToTheShell() {
    assertThat(output("--completion-bash --config.file = a")).isEmpty();
    assertThat(output("--completion-bash check rules ")).isEmpty();
  }

  @Test
  void scriptsUseTheProgramsName() {
    assertThat(output("--completion-script-zsh")).startsWith("#compdef tocsin\n");
    assertThat(output("amtool --completion-script-bash")).endsWith("-F _amtool amtool\n");
  }

  @Test
  void theManualAndTheLongHelpCoverServerAndSubcommands() {
    assertThat(output("--help-man"))
        .startsWith(".TH tocsin 1")
        .contains("\\-\\-cluster.peer=", ".SS tocsin silence add", "\\-\\-date.format=");
    assertThat(output("--help-long")).contains("--log.level=info", "--comment");
    assertThat(output("silence --help-long")).contains("--comment").doesNotContain("--log.level");
  }

  @Test
  void otherCommandLinesAreLeftToTheParsers() {
    assertThat(ProgramHelp.output()).isEmpty();
    assertThat(ProgramHelp.output("check", "rules", "--", "--help-man")).isEmpty();
  }
}
