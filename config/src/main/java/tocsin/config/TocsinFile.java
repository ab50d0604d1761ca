package tocsin.config;

import tocsin.alertmanagers.Alerting;
import tocsin.config.internal.Settings;
import tocsin.http.Destinations;
import tocsin.labels.Labels;
import tocsin.outbox.OutboxTerms;
import tocsin.rules.RuleSettings.Operation;
import tocsin.silence.SilenceSettings;
import tocsin.yaml.Problems;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Reads `tocsin.yml`, which has the settings that upstream's files lack.
public final class TocsinFile {
    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration DEFAULT_RESEND = Duration.ofMinutes(1);
    private static final Duration DEFAULT_SELF_SCRAPE = Duration.ofSeconds(15);

    private TocsinFile() {}

    /// A loaded `tocsin.yml`.
    ///
    /// @param ruleFiles file patterns
    /// @param storages the remote storages and their users
    /// @param selfScrape the interval for storing the member's own metrics; zero turns it off
    /// @param outgoing the notification settings
    /// @param otlp the translation of OpenTelemetry metrics
    public record Read(
            List<String> ruleFiles,
            Evaluation evaluation,
            Labels externalLabels,
            Duration selfScrape,
            Outgoing outgoing,
            Storages storages,
            Otlp otlp,
            SilenceSettings silences,
            Optional<ShadowRules> shadowRules,
            Scopes scopes) {
        /// The settings without a file.
        public static final Read DEFAULTS =
                new Read(
                        List.of(),
                        Evaluation.DEFAULT,
                        Labels.EMPTY,
                        DEFAULT_SELF_SCRAPE,
                        Outgoing.DEFAULTS,
                        Storages.NONE,
                        Otlp.DEFAULT);

        /// Copies the globs.
        public Read {
            ruleFiles = List.copyOf(ruleFiles);
        }

        /// A file without the sections `shadow_rules` and `scopes`.
        public Read(
                List<String> ruleFiles,
                Evaluation evaluation,
                Labels externalLabels,
                Duration selfScrape,
                Outgoing outgoing,
                Storages storages,
                Otlp otlp,
                SilenceSettings silences) {
            this(
                    ruleFiles,
                    evaluation,
                    externalLabels,
                    selfScrape,
                    outgoing,
                    storages,
                    otlp,
                    silences,
                    Optional.empty(),
                    Scopes.DEFAULT);
        }

        /// A file without a `silences` section.
        public Read(
                List<String> ruleFiles,
                Evaluation evaluation,
                Labels externalLabels,
                Duration selfScrape,
                Outgoing outgoing,
                Storages storages,
                Otlp otlp) {
            this(
                    ruleFiles,
                    evaluation,
                    externalLabels,
                    selfScrape,
                    outgoing,
                    storages,
                    otlp,
                    SilenceSettings.DEFAULT);
        }

        /// Returns a copy in which flags override the evaluation settings.
        public Read with(UnaryOperator<Evaluation> flags) {
            return new Read(
                    ruleFiles,
                    flags.apply(evaluation),
                    externalLabels,
                    selfScrape,
                    outgoing,
                    storages,
                    otlp,
                    silences,
                    shadowRules,
                    scopes);
        }
    }

    /// The notification settings.
    ///
    /// @param terms the delivery policies in `outbox`
    /// @param destinations the allowed addresses
    /// @param mustache overrides of receiver fields
    /// @param alerting external Alertmanagers
    /// @param names validates the receiver names in `outbox` and `on_call` against the defined ones
    public record Outgoing(
            OutboxTerms terms,
            Destinations destinations,
            MustacheFields mustache,
            Alerting alerting,
            Consumer<Set<String>> names) {
        /// The defaults.
        public static final Outgoing DEFAULTS =
                new Outgoing(
                        OutboxTerms.DEFAULT,
                        Destinations.DEFAULT,
                        MustacheFields.NONE,
                        Alerting.NONE,
                        _ -> {});
    }

    /// The `evaluation` section.
    ///
    /// @param interval the default for groups
    /// @param queryOffset the default for groups
    /// @param resendDelay the minimum time before a firing alert is sent again
    /// @param operation catch-up, concurrency and restoration settings
    /// @param quarantine whether the last valid version of an invalid rule file keeps running
    public record Evaluation(
            Duration interval,
            Duration queryOffset,
            Duration resendDelay,
            Operation operation,
            boolean quarantine) {
        static final Evaluation DEFAULT =
                new Evaluation(
                        DEFAULT_INTERVAL, Duration.ZERO, DEFAULT_RESEND, Operation.DEFAULT, false);
    }

    /// Parses the file. The result must not be used if problems were added.
    ///
    /// @param file the name for messages, and the base of relative paths
    public static Read read(Path file, String text, Problems problems) {
        return Settings.read(file, text, problems).general();
    }

    /// Like [#read], with the section `on_call` and the complete escalation steps.
    ///
    /// @param sections receives the sections whose types are not API
    public static Read read(Path file, String text, Problems problems, Consumer<Object> sections) {
        Settings settings = Settings.read(file, text, problems);
        sections.accept(settings.onCall());
        sections.accept(settings.problems());
        return settings.general();
    }
}
