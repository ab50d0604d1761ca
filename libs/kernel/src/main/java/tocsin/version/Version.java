package tocsin.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Tocsin's version, and the upstream versions that it reports to clients.
public final class Version {
  /// Tocsin's version.
  public static final String TOCSIN = BuildVersion.VALUE;

  /// The implemented Alertmanager version. amtool warns if its own differs.
  public static final String ALERTMANAGER = "0.34.0";

  /// The implemented Prometheus version, from which Grafana derives the available features.
  public static final String PROMETHEUS = "3.14.0";

  private Version() {}

  /// The commit that this build was made from, with `-dirty` if files were modified, or `unknown`.
  public static String revision() {
    try (InputStream in = Version.class.getResourceAsStream("/META-INF/tocsin-revision")) {
      return in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The output of `--version`, in upstream's format.
  public static String text(String program) {
    return """
    %s, version %s (branch: main, revision: %s)
      compatible with:  Alertmanager %s, Prometheus %s
      java version:     %s
      platform:         %s/%s
    """
        .formatted(
            program,
            TOCSIN,
            revision(),
            ALERTMANAGER,
            PROMETHEUS,
            System.getProperty("java.version"),
            System.getProperty("os.name"),
            System.getProperty("os.arch"));
  }
}
