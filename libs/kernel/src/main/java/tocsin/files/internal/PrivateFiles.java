package tocsin.files.internal;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps the files of a folder with secrets from other users.
public final class PrivateFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateFiles.class);
    private static final Set<PosixFilePermission> FOLDER =
            PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE =
            PosixFilePermissions.fromString("rw-------");

    private PrivateFiles() {}

    /// Creates a folder that only its owner can read, or corrects it and its files. A failure is
    /// only logged, because some volumes have fixed modes.
    public static void restrict(Path folder) {
        try (Stream<Path> all = Files.walk(Files.createDirectories(folder))) {
            for (Path path : all.toList()) {
                Files.setPosixFilePermissions(path, Files.isDirectory(path) ? FOLDER : FILE);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.atWarn()
                    .addKeyValue("folder", folder)
                    .addKeyValue("err", e)
                    .log("Restricting a folder with secrets to its owner failed");
        }
    }

    /// Creates or empties a file for writing. A new one is private if its folder is.
    public static FileChannel create(Path file) throws IOException {
        var options =
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
        var folder =
                Files.getFileAttributeView(file.resolveSibling("."), PosixFileAttributeView.class);
        return folder != null && folder.readAttributes().permissions().equals(FOLDER)
                ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(FILE))
                : FileChannel.open(file, options);
    }
}
