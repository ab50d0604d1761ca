package tocsin.config.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.settings.Settings;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;

class RuleFilesTest {
  @TempDir private Path folder;

  private Problems find(String... globs) {
    var problems = new Problems();
    RuleFiles.find(List.of(globs), problems);
    return problems;
  }

  @Test
  void aFileIsReadOnceHoweverItIsNamed() throws IOException {
    Path file = Files.createFile(folder.resolve("one.yml"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
    String relative = Path.of("").toAbsolutePath().relativize(folder) + "/*.yml";
    var globs = List.of(relative, folder + "/*.yml", link + "/*.yml", file.toString());
    assertThat(RuleFiles.find(globs, new Problems()))
        .as("as the first glob names it")
        .containsExactly(Path.of(relative).resolveSibling("one.yml"));
  }

  @Test
  void allGlobsTogetherMayNameTenThousandFiles() throws IOException {
    for (int i = 0; i < 5_001; i++) {
      Files.createFile(folder.resolve("a" + i));
      Files.createFile(folder.resolve("b" + i));
    }
    String first = folder + "/a*";
    String second = folder + "/b*";
    assertThat(find(first).isEmpty()).isTrue();
    assertThat(find(second).isEmpty()).isTrue();
    assertThat(find(first, second).report()).contains("b*", "more than 10000 files");
  }

  @Test
  void theServersFilesGetOnlyTheListedVariables(@TempDir Path own) throws Exception {
    Path file = Files.writeString(own.resolve("r.yml"), "groups: [{name: '%{PATH}'}]");

    assertThat(groupNames(file, "rule_variables: [PATH]")).containsExactly(System.getenv("PATH"));
    assertThat(groupNames(file, "{}")).containsExactly("%{PATH}");
  }

  private static List<String> groupNames(Path file, String tocsinYml) {
    var problems = new Problems();
    var variables = Settings.read(Path.of("tocsin.yml"), tocsinYml, problems).ruleVariables();
    return RuleFiles.read(List.of(file.toString()), variables, _ -> {}, problems).stream()
        .map(RuleGroupSpec::name)
        .toList();
  }
}
