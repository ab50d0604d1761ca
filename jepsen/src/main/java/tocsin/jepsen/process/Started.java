package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Which processes this harness has started and not yet seen end, a file each, so that `.ci/leaks`
/// can end by their ids those that outlive it, and need not look at anybody else's.
final class Started {
    private static final Path FOLDER =
            Path.of("/tmp", "tocsin-harness-" + System.getProperty("user.name"));

    private Started() {}

    private static Path file(long pid) {
        return FOLDER.resolve(ProcessHandle.current().pid() + "-" + pid);
    }

    /// Notes a process, with the moment it began: ids are given again.
    static void note(long pid) {
        Optional<String> began = began(pid);
        if (began.isEmpty()) {
            return;
        }
        try {
            Files.createDirectories(FOLDER);
            Files.writeString(file(pid), began.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> began(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return Optional.of(stat.replaceAll(".*\\) ", "").split(" ", -1)[19]);
        } catch (IOException e) {
            // It has ended already, or this system tells nothing of processes.
            return Optional.empty();
        }
    }

    static void forget(long pid) {
        try {
            Files.deleteIfExists(file(pid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
