package tocsin.config.lint;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Recognises values of `alertmanager.yml` that load, and do not mean what they seem to.
public final class SpellingLint {
  private SpellingLint() {}

  /// Advises on everything under the top of a file.
  public static void check(YamlNode top, Problems problems) {
    List<YamlNode.Scalar> all = scalars(top).toList();
    Set<String> fromMidnight =
        all.stream()
            .filter(each -> is(each, "start_time", "00:00"))
            .map(SpellingLint::interval)
            .collect(Collectors.toSet());
    for (YamlNode.Scalar each : all) {
      if (is(each, "end_time", "23:59") && fromMidnight.contains(interval(each))) {
        problems.advise(
            each,
            new Diagnostic(
                "the interval leaves out the last minute of the day, because its end is exclusive",
                "write 24:00"));
      } else if (each.isNull() && each.path().matches("receivers.*_configs\\[\\d+]\\.channel")) {
        problems.advise(
            each,
            new Diagnostic(
                "the channel is empty, because # starts a comment",
                "put its name in quotes, or remove the key"));
      }
    }
  }

  private static boolean is(YamlNode.Scalar time, String key, String value) {
    return time.text().equals(value) && time.path().endsWith("." + key);
  }

  /// Such as `time_intervals[2]`.
  private static String interval(YamlNode time) {
    return time.file() + time.path().substring(0, time.path().indexOf('.'));
  }

  private static Stream<YamlNode.Scalar> scalars(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> Stream.of(scalar);
      case YamlNode.Sequence list -> list.items().stream().flatMap(SpellingLint::scalars);
      case YamlNode.Mapping mapping ->
          mapping.entries().values().stream().flatMap(entry -> scalars(entry.value()));
    };
  }
}
