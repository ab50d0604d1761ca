package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the reference pages with what the current build was observed to offer.
final class ReferencePages {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| ([^|]*)\\|([^|]*)\\|");
  private static final Pattern METRIC_LITERAL = Pattern.compile("\"(tocsin_\\w+_[a-z]+)\"");

  /// The contents of sections that have upstream's format, or that repeat `outbox.defaults`.
  private static final Pattern DESCRIBED_ELSEWHERE =
      Pattern.compile(
          "(.*\\.(http_config|sigv4|azuread|google_iam|time_intervals\\[])|alerting\\.(alertmanagers|alert_relabel_configs)\\[]|outbox\\.(standard|receivers))\\..*");

  private ReferencePages() {}

  static void assertListsKeys(Listing observed) throws IOException {
    var keys = new TreeSet<String>();
    for (String section : observed.sections()) {
      if (section.startsWith("tocsin.yml")) {
        String path = section.substring("tocsin.yml".length()).strip();
        observed.entries(section).forEach(key -> keys.add(path.isEmpty() ? key : path + "." + key));
      }
    }
    keys.removeIf(DESCRIBED_ELSEWHERE.asMatchPredicate());
    List<String> leaves =
        keys.stream()
            .filter(key ->
                keys.stream()
                    .noneMatch(
                        other -> other.startsWith(key + ".") || other.startsWith(key + "[]")))
            .toList();
    assertThat(rows("tocsin-yml.md").keySet())
        .as("keys in docs/reference/tocsin-yml.md")
        .containsExactlyInAnyOrderElementsOf(leaves);
  }

  /// Metrics of features that the observed members do not enable are found in the source.
  static void assertListsMetrics(Listing observed) throws IOException {
    var rows = rows("metrics.md");
    var names = new TreeSet<String>();
    metricsInSource()
        .forEach(name -> names.add(rows.containsKey(name + "_total") ? name + "_total" : name));
    observed.sections().stream().filter(name -> name.startsWith("tocsin_")).forEach(names::add);
    assertThat(rows.keySet())
        .as("metrics in docs/reference/metrics.md")
        .containsExactlyInAnyOrderElementsOf(names);
    rows.forEach((name, typeAndLabels) ->
        assertThat(observed.entries(name))
            .as(name)
            .allSatisfy(entry ->
                assertThat(typeAndLabels).contains(entry.substring(entry.indexOf(' ') + 1))));
  }

  private static Set<String> metricsInSource() throws IOException {
    var names = new TreeSet<String>();
    List<Path> sources;
    try (Stream<Path> folders = Files.walk(ROOT, 2)) {
      sources = folders.map(each -> each.resolve("src/main/java")).filter(Files::exists).toList();
    }
    for (Path source : sources) {
      try (Stream<Path> files = Files.walk(source)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          METRIC_LITERAL
              .matcher(Files.readString(file))
              .results()
              .forEach(match -> names.add(match.group(1)));
        }
      }
    }
    return names;
  }

  /// The second and third cell of each table row, by its first.
  private static Map<String, String> rows(String page) throws IOException {
    return ROW.matcher(Files.readString(ROOT.resolve("docs/reference").resolve(page)))
        .results()
        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2) + row.group(3)));
  }
}
