package tocsin.jepsen.release;

import tocsin.jepsen.process.Commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Builds of released versions.
final class Releases {
    private Releases() {}

    /// The checkout of a release, which is built on first use.
    static Path build(String release) {
        Path script = Path.of(System.getProperty("tocsin.root"), "tools", "build-release");
        return Path.of(Commands.run(List.of(script.toString(), release)).required());
    }

    /// Writes a script into `folder` that starts a release without a start-up cache. Writing the
    /// cache would take several times the CPU time that it saves in a few starts.
    static Path launcher(String release, Path folder) throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("tocsin-" + release),
                        """
                        #!/bin/sh
                        TOCSIN_NO_AOT=1 exec '%s' "$@"
                        """
                                .formatted(build(release).resolve("tocsin")));
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}
