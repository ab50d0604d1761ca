package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The manual promises a section for every alert whose name starts with `Tocsin`.
final class BuiltInAlertsTest {
  private static final Pattern MODULE = Pattern.compile("<module>(?!testing/|benchmarks)(.*)<");
  private static final Pattern NAME_IN_JAVA = Pattern.compile("\"(Tocsin[A-Z]\\w+)\"");
  private static final Pattern NAME_IN_RULES = Pattern.compile("- alert: (\\w+)");
  private static final Pattern SECTION = Pattern.compile("(?m)^### (Tocsin\\w+)$");

  @Test
  void everyBuiltInAlertHasASectionAndEverySectionAnAlert() throws IOException {
    Set<String> alerts = namesIn(Manual.ROOT.resolve("deploy/monitoring"), ".yml", NAME_IN_RULES);
    for (String module : matches(MODULE, Manual.ROOT.resolve("pom.xml"))) {
      alerts.addAll(namesIn(Manual.ROOT.resolve(module + "/src/main"), ".java", NAME_IN_JAVA));
    }

    assertThat(alerts).contains("TocsinPage", "TocsinPeerLost", "TocsinHeartbeat");
    assertThat(matches(SECTION, Manual.ROOT.resolve("docs/guides/problems.md")))
        .containsExactlyInAnyOrderElementsOf(alerts);
  }

  private static Set<String> namesIn(Path folder, String suffix, Pattern name) throws IOException {
    var names = new TreeSet<String>();
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
          .forEach(file -> names.addAll(matches(name, file)));
    }
    return names;
  }

  private static List<String> matches(Pattern pattern, Path file) {
    return pattern.matcher(Manual.read(file)).results().map(match -> match.group(1)).toList();
  }
}
