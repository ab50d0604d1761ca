package tocsin.config.internal;

import tocsin.config.TocsinFile;
import tocsin.oncall.internal.OnCallConfig;
import tocsin.problem.internal.ProblemSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;

/// Every section of `tocsin.yml`, parsed once. A new setting belongs here.
///
/// @param general the settings that have a released type
/// @param onCall the escalation steps and the section `on_call`
/// @param ruleVariables the environment variables that rule files get
/// @param document the parsed file, for the lines of keys
public record Settings(
        TocsinFile.Read general,
        OnCallConfig onCall,
        ProblemSettings problems,
        List<PerSource> perSource,
        SourceTimeout sourceTimeout,
        Duration catchUpWait,
        TeamAccess teamAccess,
        List<String> ruleVariables,
        YamlNode document) {
    /// The settings without a file.
    public static final Settings DEFAULTS =
            new Settings(
                    TocsinFile.Read.DEFAULTS,
                    OnCallConfig.NONE,
                    ProblemSettings.DEFAULT,
                    List.of(),
                    SourceTimeout.DEFAULT,
                    CatchUpWait.DEFAULT,
                    TeamAccess.NONE,
                    List.of(),
                    new YamlNode.Mapping("", 0, "", new LinkedHashMap<>()));

    /// Parses the file. The result must not be used if problems were added.
    ///
    /// @param file the name for messages, and the base of relative paths
    public static Settings read(Path file, String text, Problems problems) {
        return YamlReader.read(file.toString(), text, problems)
                .map(top -> SettingsReader.read(file, top, problems))
                .orElse(DEFAULTS);
    }

    /// Whether the file sets `evaluation.query_offset`, even to zero.
    public boolean setsQueryOffset() {
        return document instanceof YamlNode.Mapping top
                && top.find("evaluation").orElse(null) instanceof YamlNode.Mapping evaluation
                && Fields.of(evaluation, new Problems()).duration("query_offset").isPresent();
    }

    /// Returns a copy in which flags override the evaluation settings.
    public Settings with(UnaryOperator<TocsinFile.Evaluation> flags) {
        return new Settings(
                general.with(flags),
                onCall,
                problems,
                perSource,
                sourceTimeout,
                catchUpWait,
                teamAccess,
                ruleVariables,
                document);
    }
}
