package tocsin.server.backup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.history.DiskHistory;
import tocsin.server.cli.backup.ArchiveWriter;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreIntegrity;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What a backup is taken from.
///
/// @param maps takes a snapshot of the replicated maps
public record BackupSource(
        Path directory,
        int dataFormat,
        Supplier<Map<String, Iterable<byte[]>>> maps,
        LocalStore store,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSource.class);

    /// Samples are captured after the maps, so that they cover every evaluation in the rule state.
    void writeTo(OutputStream out, boolean withSamples) throws IOException {
        if (withSamples) {
            verifyBlocks();
        }
        Instant now = clock.instant();
        Map<String, Iterable<byte[]>> state = maps.get();
        Optional<Path> samples =
                withSamples
                        ? Optional.of(
                                directory
                                        .resolve("samples/snapshots")
                                        .resolve(store.snapshot(true, now)))
                        : Optional.empty();
        try (var archive = new ArchiveWriter(out)) {
            archive.addText("format-version", dataFormat + "\n");
            for (var map : state.entrySet()) {
                archive.addMap(map.getKey(), map.getValue());
            }
            addHistory(archive);
            if (samples.isPresent()) {
                addSamples(archive, samples.get());
            }
            archive.finish(now, withSamples);
        } finally {
            if (samples.isPresent()) {
                BlockFolders.remove(samples.get());
            }
        }
        LOG.atInfo().addKeyValue("samples", withSamples).log("Backup completed");
    }

    /// A damaged block is archived with its marker, so a restored member knows of the damage.
    private void verifyBlocks() throws IOException {
        StoreIntegrity integrity = store.replica().integrity();
        integrity.verifyAll(BlockDamage.FoundBy.BACKUP);
        for (BlockDamage damage : integrity.damaged()) {
            LOG.atWarn()
                    .addKeyValue("block", damage.block())
                    .log("The backup may lack samples of a damaged block; back up another member");
        }
    }

    /// History files are append-only, and their reader ignores an incomplete last record.
    private void addHistory(ArchiveWriter archive) throws IOException {
        for (Path file : DiskHistory.files(directory.resolve("history"))) {
            try {
                archive.addFile(directory.relativize(file).toString(), file);
            } catch (NoSuchFileException _) {
                LOG.atDebug()
                        .addKeyValue("file", file)
                        .log("A history file expired during the backup");
            }
        }
    }

    private static void addSamples(ArchiveWriter archive, Path snapshot) throws IOException {
        try (Stream<Path> files = Files.walk(snapshot)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                archive.addFile("samples/" + snapshot.relativize(file), file);
            }
        }
    }
}
