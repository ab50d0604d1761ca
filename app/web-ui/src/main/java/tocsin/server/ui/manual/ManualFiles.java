package tocsin.server.ui.manual;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/// Reads the rendered manual from the class path. Nothing is kept in memory.
final class ManualFiles {
  private static final String FOLDER = "/tocsin/manual/";
  private static final Map<String, String> MEDIA_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "png", "image/png",
          "svg", "image/svg+xml");

  private ManualFiles() {}

  record Content(byte[] bytes, String mediaType) {}

  /// @param path relative to the site, as a client has sent it
  static Optional<Content> read(String path) {
    String mediaType = MEDIA_TYPES.get(path.substring(path.lastIndexOf('.') + 1));
    if (mediaType == null || !path.matches("[\\w./-]+") || path.contains("..")) {
      return Optional.empty();
    }
    try (InputStream in = ManualFiles.class.getResourceAsStream(FOLDER + path)) {
      return in == null ? Optional.empty() : Optional.of(new Content(in.readAllBytes(), mediaType));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
