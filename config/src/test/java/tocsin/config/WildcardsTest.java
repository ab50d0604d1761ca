package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WildcardsTest {
  @ParameterizedTest
  @CsvSource({
    "rules/a.yml,CWD/etc/rules/a.yml,true",
    "rules/*.yml,./etc/rules/a.yml,true",
    "../a.yml,a.yml,true",
    "CWD/a.yml,a.yml,true",
    "rules/a.yml,rules/a.yml,true",
    "*/a.yml,/other/a.yml,true",
    "[ab].yml,etc/b.yml,true",
    "[ab].yml,etc/[ab].yml,true",
    "[z-a].yml,etc/b.yml,false",
    "rules/a.yml,/other/rules/a.yml,false",
    "*CWD*,a.yml,false",
    "api://*,api://shop/a,true",
    "../*,api://shop/a,false"
  })
  void aFileIsSelectedByItsNameOrByItsPath(String pattern, String file, boolean selected) {
    Path cwd = Path.of("").toAbsolutePath();
    assertThat(
            Wildcards.matchesFile(
                Wildcards.forFiles(pattern.replace("CWD", cwd.toString()), cwd.resolve("etc")),
                file.replace("CWD", cwd.toString())))
        .isEqualTo(selected);
  }
}
