package tocsin.server.explain.path;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares two versions of one item of a configuration.
public final class Settings {
  private Settings() {}

  /// The settings that differ, as in `for from 1m to 5m`.
  public static Optional<String> difference(Map<String, String> from, Map<String, String> to) {
    if (from.equals(to)) {
      return Optional.empty();
    }
    List<String> changes =
        Stream.concat(from.keySet().stream(), to.keySet().stream())
            .distinct()
            .sorted()
            .filter(key -> !Objects.equals(from.get(key), to.get(key)))
            .map(key ->
                "%s from %s to %s"
                    .formatted(
                        key,
                        ShortForms.cut(from.getOrDefault(key, "none")),
                        ShortForms.cut(to.getOrDefault(key, "none"))))
            .toList();
    return Optional.of(ShortForms.some(changes));
  }
}
