package tocsin.server.files;

import tocsin.config.TocsinFile;
import tocsin.oncall.internal.OnCallConfig;
import tocsin.oncall.internal.WithOnCall;
import tocsin.yaml.Problems;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `tocsin.yml`, which is read first because it names other files.
///
/// @param path empty if the server has none
public record OwnFile(
        Optional<Path> path, String text, TocsinFile.Read settings, OnCallConfig onCall) {
    /// The defaults.
    public static final OwnFile NONE =
            new OwnFile(Optional.empty(), "", TocsinFile.Read.DEFAULTS, OnCallConfig.NONE);

    /// Parses the file. The result must not be applied if problems were added.
    public static OwnFile read(Path path, String text, Problems problems) {
        WithOnCall<TocsinFile.Read> read =
                WithOnCall.read(sections -> TocsinFile.read(path, text, problems, sections));
        return new OwnFile(Optional.of(path), text, read.value(), read.onCall());
    }

    /// The patterns of the server's rule files, beginning with those of its flags.
    public List<String> ruleGlobs(List<String> flags) {
        return Stream.concat(flags.stream(), settings.ruleFiles().stream()).toList();
    }
}
