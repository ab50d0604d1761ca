package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;

/// Finds an object that is too deeply nested to convert. The API server does not validate child
/// routes, and one such object must not exhaust the stack or the memory of the sidecar.
final class Nesting {
  static final String ERROR = "spec: is nested too deeply, or has too many values";

  private static final int MAX_DEPTH = 100;

  /// The conversion keeps the path of each value.
  private static final long MAX_PATH_CHARACTERS = 8 << 20;

  private static final int INDEX_CHARACTERS = 4;

  private long pathCharacters;

  private Nesting() {}

  static boolean isExcessive(JsonNode object) {
    return !new Nesting().fits(object.path("spec"), 0, 0);
  }

  private boolean fits(JsonNode value, int depth, long pathLength) {
    pathCharacters += pathLength;
    if (depth > MAX_DEPTH || pathCharacters > MAX_PATH_CHARACTERS) {
      return false;
    }
    return value.isArray()
        ? value.valueStream().allMatch(item -> fits(item, depth + 1, pathLength + INDEX_CHARACTERS))
        : value
            .propertyStream()
            .allMatch(field ->
                fits(field.getValue(), depth + 1, pathLength + field.getKey().length() + 1));
  }
}
