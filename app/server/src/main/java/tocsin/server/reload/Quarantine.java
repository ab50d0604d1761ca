package tocsin.server.reload;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.RuleFiles;
import tocsin.config.RuleFiles.FileRead;
import tocsin.config.internal.RuleVariables;
import tocsin.files.internal.LastValidFiles;
import tocsin.metering.internal.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.RuleStatusService.Quarantined;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Keeps the last valid version of each rule file in the data directory, and uses it while the file
/// has errors.
final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    private final LastValidFiles lastValid;

    private final InstantSource clock;
    private final Map<String, Instant> since = new HashMap<>();
    private volatile List<Quarantined> quarantined = List.of();

    Quarantine(Path folder, InstantSource clock) {
        this.lastValid = new LastValidFiles(folder);

        this.clock = clock;
    }

    /// Returns the groups to run. Only an invalid glob fails the load.
    List<RuleGroupSpec> read(List<String> globs, ExpressionSyntax syntax, Problems problems) {
        var groups = new ArrayList<RuleGroupSpec>();
        var bad = new ArrayList<Quarantined>();
        for (FileRead read : RuleFiles.readEach(RuleFiles.find(globs, problems), syntax)) {
            if (read.problems().isEmpty()) {
                since.remove(read.file().toString());
                lastValid.write(absoluteName(read), read.text());
                groups.addAll(read.groups());
            } else {
                groups.addAll(lastGood(read, syntax, bad));
            }
        }
        quarantined = List.copyOf(bad);
        return groups;
    }

    List<Quarantined> quarantined() {
        return quarantined;
    }

    /// Forgets the quarantined files, after quarantine was turned off.
    void release() {
        since.clear();
        quarantined = List.of();
    }

    private static String absoluteName(FileRead read) {
        return read.file().toAbsolutePath().normalize().toString();
    }

    private List<RuleGroupSpec> lastGood(
            FileRead read, ExpressionSyntax syntax, List<Quarantined> into) {
        String name = read.file().toString();
        String reason =
                read.problems().stream().map(Problem::toString).collect(Collectors.joining("\n"));
        List<RuleGroupSpec> groups = List.of();
        boolean found = false;
        Optional<String> text = lastValid.read(absoluteName(read));
        if (text.isPresent()) {
            var problems = new Problems();
            try (var _ = RequestMemory.uncharged()) {
                groups =
                        RuleFile.read(
                                name,
                                RuleVariables.expand(name, text.get(), problems),
                                syntax,
                                problems);
            }
            found = problems.isEmpty();
        }
        Instant at = since.computeIfAbsent(name, _ -> clock.instant());
        into.add(new Quarantined(name, at, found, reason));
        LOG.atError()
                .addKeyValue("file", name)
                .addKeyValue("lastGoodVersionRuns", found)
                .addKeyValue("err", reason)
                .log("A rule file has errors and is quarantined");
        return found ? groups : List.of();
    }
}
