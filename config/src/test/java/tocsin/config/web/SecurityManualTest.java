package tocsin.config.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityManualTest {
  @Test
  void everyExampleIsValidAndTurnsAuthenticationOn(@TempDir Path folder) throws Exception {
    String manual =
        Files.readString(
            Path.of(System.getProperty("tocsin.root", ".."), "docs/guides/security.md"));
    List<String> examples =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(manual)
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(examples).isNotEmpty();
    for (String example : examples) {
      WebConfig config =
          WebConfigFile.reload(
              Files.writeString(folder.resolve("web.yml"), example), WebConfig.OPEN);
      assertThat(config.requiresAuthentication()).as(example).isTrue();
    }
  }
}
