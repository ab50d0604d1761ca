package tocsin.config.alertmanager;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;

/// Reads the parts of `tracing` and `event_recorder` that release 0.1.0 did not check. A mistake in
/// them disables the exporter with a warning, so that an upgraded server still starts.
final class TelemetryFields {
  private TelemetryFields() {}

  /// The result of `reader`, or empty if it found a mistake.
  ///
  /// @param keys those that only `reader` reads
  static <T> Optional<T> read(Fields fields, List<String> keys, Function<Fields, T> reader) {
    keys.forEach(fields::has);
    if (!fields.problems().isEmpty()) {
      return Optional.empty();
    }
    var found = new Problems();
    try {
      T value = reader.apply(Fields.of(fields.node(), found));
      if (found.isEmpty()) {
        return Optional.of(value);
      }
    } catch (IllegalArgumentException e) {
      found.add(fields.node(), String.valueOf(e.getMessage()));
    }
    found
        .all()
        .forEach(problem ->
            fields
                .problems()
                .tolerate(
                    fields.node(),
                    problem
                        .diagnostic()
                        .after("disabled because of line " + problem.line() + ": ")));
    return Optional.empty();
  }
}
