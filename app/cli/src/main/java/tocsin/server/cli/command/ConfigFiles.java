package tocsin.server.cli.command;

import tocsin.config.AlertmanagerFile;
import tocsin.files.TextFiles;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.version.Version;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;

/// Reads configuration files as the server does.
public final class ConfigFiles {
    private ConfigFiles() {}

    public static String text(Path file) {
        try {
            return TextFiles.read(file);
        } catch (IOException e) {
            throw new CommandException("open " + file + ": " + reason(e));
        }
    }

    private static String reason(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> "no such file or directory";

            default -> String.valueOf(e.getMessage());
        };
    }

    /// A reader whose senders are never used.
    public static AlertmanagerFile reader() {
        var network =
                Network.neverUsed(
                        new Network.Rules(
                                Destinations.DEFAULT,
                                Network.Limits.DEFAULT,
                                "tocsin/" + Version.TOCSIN,
                                System.getenv(),
                                InstantSource.system()));
        return new AlertmanagerFile(
                new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
                "http://localhost",
                network);
    }

    public static AlertmanagerFile.Read read(Path file, String text) {
        var problems = new Problems();
        return reader().read(file, text, problems)
                .orElseThrow(() -> new CommandException(problems.report().strip()));
    }
}
