package tocsin.jepsen.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import tocsin.jepsen.process.Commands;

/// The build of the last release.
final class Releases {
  private Releases() {}

  /// Its checkout, which is built on first use.
  static Path build() {
    Path script = Path.of(System.getProperty("tocsin.root"), "tools", "build-release");
    return Path.of(Commands.run(List.of(script.toString())).required());
  }

  /// Writes a script into `folder` that starts it without a start-up cache. Writing the cache would
  /// take several times the CPU time that it saves in a few starts.
  static Path launcher(Path folder) throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("tocsin-release"),
            """
            #!/bin/sh
            TOCSIN_NO_AOT=1 exec '%s' "$@"
            """
                .formatted(build().resolve("tocsin")));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }
}
