package tocsin.server.adapters;

import tocsin.server.cli.export.Exporter;
import tocsin.server.migration.AlertmanagerExport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// Provides `tocsin export`.
public final class DirectoryExporter implements Exporter {
    @Override
    public boolean hasUnimportedFiles(Path directory) throws IOException {
        return AlertmanagerExport.hasUnimportedFiles(directory);
    }

    @Override
    public Summary export(Path data, Path target, Duration retention) throws IOException {
        AlertmanagerExport.Summary written =
                AlertmanagerExport.export(data, target, retention, Instant.now());
        return new Summary(written.silences(), written.notifications(), written.warnings());
    }
}
