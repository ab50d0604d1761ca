package tocsin.jepsen.release.surface;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import tocsin.server.Main;

/// Lists everything that needs no running member, into its working directory. Runs on the class
/// path of the observed build.
final class OfflineProbe {
  private static final List<CommandLine> PARSERS = new ArrayList<>();

  private OfflineProbe() {}

  /// Takes the directory of the listings, and whether a release is being recorded.
  public static void main(String[] arguments) throws Exception {
    ConfigSurface.observe().write(Path.of("config-keys.txt"));
    CommandSurface.observe().write(Path.of("commands.txt"));
    Path listings = Path.of(arguments[0]);
    String defaults = "config-defaults.txt";
    ConfigDefaults.observe(
            listings.resolve("minimal"),
            Listing.read(listings.resolve(defaults)),
            Boolean.parseBoolean(arguments[1]))
        .write(Path.of(defaults));
    System.exit(0);
  }

  /// Runs Tocsin and returns the parser that read the arguments.
  static CommandLine run(String... arguments) {
    PARSERS.clear();
    Main.main(arguments);
    if (PARSERS.isEmpty()) {
      throw new IllegalStateException("picocli did not parse " + List.of(arguments));
    }
    return PARSERS.getFirst();
  }

  static void parsing(CommandLine parser) {
    PARSERS.add(parser);
  }

  static String write(String file, String text) {
    try {
      Path path = Path.of(file).toAbsolutePath();
      Files.createDirectories(path.getParent());
      return Files.writeString(path, text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
