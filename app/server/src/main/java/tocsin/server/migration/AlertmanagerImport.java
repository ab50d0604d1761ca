package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.silence.Silence;
import tocsin.silence.Silences;
import tocsin.storage.codec.CorruptDataException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/// Alertmanager's files in a data directory, decoded and ready to import. They are never changed. A
/// marker has their checksums, so they are imported again only after Alertmanager rewrote them.
public final class AlertmanagerImport {
    private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerImport.class);
    private static final String MARKER = "alertmanager-imported";
    private static final String SILENCES = "silences";
    private static final String NFLOG = "nflog";
    private static final long MAX_FILE_BYTES = 256L << 20;

    private final Path directory;
    private final String checksums;
    private final List<Silence> silences;
    private final List<Map.Entry<LogKey, ImportedEntry>> notifications;

    private AlertmanagerImport(Path directory, String checksums, byte[] silences, byte[] nflog)
            throws IOException {
        this.directory = directory;
        this.checksums = checksums;
        this.silences = decode(directory.resolve(SILENCES), silences, SilenceSnapshot::decode);
        this.notifications = decode(directory.resolve(NFLOG), nflog, ImportedEntry::decode);
    }

    /// Reads the files; empty if there is nothing new to import.
    ///
    /// @throws IOException with a message for operators, if a file is unreadable or damaged
    public static Optional<AlertmanagerImport> read(Path directory) throws IOException {
        byte[] silences = contents(directory.resolve(SILENCES));
        byte[] nflog = contents(directory.resolve(NFLOG));
        if (silences.length == 0 && nflog.length == 0) {
            return Optional.empty();
        }
        String checksums = checksum(silences, SILENCES) + checksum(nflog, NFLOG);
        return checksums.equals(new String(contents(directory.resolve(MARKER)), UTF_8))
                ? Optional.empty()
                : Optional.of(new AlertmanagerImport(directory, checksums, silences, nflog));
    }

    private static String checksum(byte[] contents, String name) {
        return Hashing.sha256().hashBytes(contents) + "  " + name + "\n";
    }

    private static byte[] contents(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        if (!Files.isReadable(file)) {
            throw failure(file, "permission denied");
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw failure(file, "it is larger than " + (MAX_FILE_BYTES >> 20) + " MiB");
        }
        return Files.readAllBytes(file);
    }

    private static <T> List<T> decode(
            Path file, byte[] contents, SnapshotMessage.Decoder<T> decoder) throws IOException {
        try {
            return SnapshotMessage.decodeAll(contents, decoder);
        } catch (CorruptDataException e) {
            throw failure(file, String.valueOf(e.getMessage()));
        }
    }

    private static IOException failure(Path file, String reason) {
        return new IOException(
                """
                cannot import Alertmanager's file %s: %s. Nothing was imported. Replace it with \
                another replica's copy, or move it away to continue without it\
                """
                        .formatted(file, reason));
    }

    /// Imports the contents and waits until they are durable. Must not be called on `loop`.
    public void apply(EventLoop loop, Silences store, ImportedLog log) {
        try {
            int changed =
                    loop.ask(() ->
                                    store.adopt(silences)
                                            .thenCombine(
                                                    log.addAll(notifications), (count, _) -> count))
                            .thenCompose(written -> written)
                            .join();
            LOG.atInfo()
                    .addKeyValue("dir", directory)
                    .addKeyValue("silences", silences.size())
                    .addKeyValue("new_or_changed_silences", changed)
                    .addKeyValue("nflog_entries", notifications.size())
                    .log("Imported Alertmanager's silences and notification log");
            Files.writeString(directory.resolve(MARKER), checksums);
        } catch (IOException | CompletionException e) {
            LOG.atError()
                    .addKeyValue("dir", directory)
                    .addKeyValue("err", e.getMessage())
                    .log("Persisting the import failed; it will be repeated at the next start");
        }
    }
}
