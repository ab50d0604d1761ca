package tocsin.server.files;

import com.google.common.base.CharMatcher;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.rules.RuleFiles;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// A pattern that matches no file.
///
/// @param isSpare whether it only waits for files, as in the chart and the packages: its folder
///   exists, and has nothing that is not loaded
public record UnmatchedPattern(String pattern, boolean isSpare) {
  private static final CharMatcher WILDCARDS = CharMatcher.anyOf("*?[");

  /// @param templates only plain names count, because distributions of Alertmanager have patterns
  ///   for folders that need not exist
  static List<UnmatchedPattern> among(List<String> rulesAndRoutes, List<String> templates) {
    Supplier<Set<Path>> loaded = Suppliers.memoize(() -> absoluteFiles(rulesAndRoutes));
    return Stream.concat(
            rulesAndRoutes.stream(), templates.stream().filter(WILDCARDS::matchesNoneOf))
        .distinct()
        .filter(pattern -> RuleFiles.find(List.of(pattern), new Problems()).isEmpty())
        .map(pattern -> new UnmatchedPattern(pattern, waitsForFiles(pattern, loaded)))
        .toList();
  }

  private static Set<Path> absoluteFiles(List<String> patterns) {
    return RuleFiles.find(patterns, new Problems()).stream()
        .map(file -> file.toAbsolutePath().normalize())
        .collect(Collectors.toSet());
  }

  private static boolean waitsForFiles(String pattern, Supplier<Set<Path>> loaded) {
    if (WILDCARDS.matchesNoneOf(pattern)) {
      return false;
    }

    try (Stream<Path> entries =
        Files.list(Path.of(pattern).toAbsolutePath().normalize().resolveSibling(""))) {
      return entries.allMatch(entry ->
          loaded.get().contains(entry) || String.valueOf(entry.getFileName()).startsWith("."));
    } catch (IOException _) {
      return false;
    }
  }

  /// The warning.
  public Problem warning() {
    String correction = "";
    if (pattern.contains(",")) {
      correction = "a comma does not separate patterns, so give each its own flag or item";
    } else if (!pattern.isEmpty() && Files.isDirectory(Path.of(pattern))) {
      correction = "it is a folder, so add /*.yml";
    }
    return Problem.of(new Diagnostic("no file matches " + pattern, correction));
  }
}
