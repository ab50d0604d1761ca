package tocsin.server.ui.manual.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/// The build step that writes the site to a folder.
public final class SiteWriter {
  private SiteWriter() {}

  /// Takes the checkout, the folder for the site, and Tocsin's version.
  public static void main(String[] arguments) throws IOException {
    write(Site.render(Path.of(arguments[0]), arguments[2]), Path.of(arguments[1]));
  }

  /// Leaves unchanged files alone. A newer file would make Maven write the jar again, and that
  /// discards the start-up cache.
  static void write(Map<String, byte[]> files, Path folder) throws IOException {
    for (var each : files.entrySet()) {
      Path file = folder.resolve(each.getKey());
      if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), each.getValue())) {
        Files.createDirectories(file.getParent());
        Files.write(file, each.getValue());
      }
    }
    try (Stream<Path> existing = Files.walk(folder)) {
      for (Path file : existing.filter(Files::isRegularFile).toList()) {
        if (!files.containsKey(folder.relativize(file).toString())) {
          Files.delete(file);
        }
      }
    }
  }
}
