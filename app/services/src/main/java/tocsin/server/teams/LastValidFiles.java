package tocsin.server.teams;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps the last valid text of each document of a source, so that it survives a restart.
record LastValidFiles(Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(LastValidFiles.class);

    private Path file(TeamDocument document) {
        return folder.resolve(
                UUID.nameUUIDFromBytes(document.id().getBytes(StandardCharsets.UTF_8)) + ".yml");
    }

    /// The document with its last valid text.
    Optional<TeamDocument> read(TeamDocument document) {
        try {
            return Files.exists(file(document))
                    ? Optional.of(
                            new TeamDocument(
                                    document.id(),
                                    document.kind(),
                                    document.name(),
                                    document.owner(),
                                    document.confined(),
                                    Files.readString(file(document)),
                                    document.templates(),
                                    ""))
                    : Optional.empty();
        } catch (IOException e) {
            failed(e);
            return Optional.empty();
        }
    }

    void write(TeamDocument document) {
        try {
            // Only its owner can read a temporary file, and the text can hold secrets.
            Path draft = Files.createTempFile(Files.createDirectories(folder), "draft", "");
            Files.writeString(draft, document.text());
            Files.move(draft, file(document), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            failed(e);
        }
    }

    /// Deletes the texts of all other documents.
    void retain(List<TeamDocument> documents) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        Set<Path> wanted = documents.stream().map(this::file).collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> !wanted.contains(each)).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(IOException cause) {
        LOG.atWarn()
                .addKeyValue("dir", folder)
                .addKeyValue("err", cause)
                .log("Keeping the last valid configuration of teams failed");
    }
}
