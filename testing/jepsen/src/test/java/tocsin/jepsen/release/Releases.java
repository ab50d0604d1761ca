package tocsin.jepsen.release;

import tocsin.jepsen.process.Commands;

import java.nio.file.Path;
import java.util.List;

/// Builds of released versions.
final class Releases {
    private Releases() {}

    /// The checkout of a release, which is built on first use.
    static Path build(String release) {
        Path script = Path.of(System.getProperty("tocsin.root"), "tools", "build-release");
        return Path.of(Commands.run(List.of(script.toString(), release)).required());
    }
}
