package tocsin.server.api.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import tocsin.server.configs.ConfigException;

/// Carries the names of namespaces and groups past the servlet container, which refuses paths with
/// `%2F` or `%25`. Allowing them there would make the paths of all other routes ambiguous.
final class PathNames {
  private PathNames() {}

  /// Turns each segment of a raw path into hexadecimal digits.
  static String hide(String path) {
    return Arrays.stream(path.split("/", -1))
        .map(segment -> HexFormat.of().formatHex(segment.getBytes(UTF_8)))
        .collect(Collectors.joining("/"));
  }

  /// The name in a hidden segment. It is decoded once, and `+` stands for itself.
  static String name(String hidden) {
    try {
      return URLDecoder.decode(
          new String(HexFormat.of().parseHex(hidden), UTF_8).replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw ConfigException.invalid("the path has an invalid escape");
    }
  }
}
