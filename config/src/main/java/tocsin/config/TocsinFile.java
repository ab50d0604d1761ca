package tocsin.config;

import tocsin.alertmanagers.Alerting;
import tocsin.config.internal.CatchUpWait;
import tocsin.config.internal.PerSource;
import tocsin.config.internal.ProblemsSection;
import tocsin.config.internal.SourceTimeout;
import tocsin.config.internal.Variables;
import tocsin.http.Destinations;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.oncall.internal.WithOnCall;
import tocsin.outbox.OutboxTerms;
import tocsin.problem.internal.ProblemSettings;
import tocsin.rules.Restoration;
import tocsin.rules.RuleSettings.Downtime;
import tocsin.rules.RuleSettings.Operation;
import tocsin.silence.SilenceSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Reads `tocsin.yml`, which has the settings that upstream's files lack.
public final class TocsinFile {
    private static final int MAX_COUNT = 100_000;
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
        return read(file, text, problems, _ -> {});
    }

    /// Like [#read], with the section `on_call` and the complete escalation steps.
    ///
    /// @param sections receives the sections whose types are not API
    public static Read read(Path file, String text, Problems problems, Consumer<Object> sections) {
        return YamlReader.read(file.toString(), text, problems)
                .map(top -> read(file, Fields.of(withVariables(top, problems), problems)))
                .map(found -> found.passOn(sections))
                .orElse(Read.DEFAULTS);
    }

    private static YamlNode withVariables(YamlNode top, Problems problems) {
        if (!(top instanceof YamlNode.Mapping sections)) {
            return top;
        }
        Variables.warnOfUnexpanded(
                sections.without("external_labels"), Variables.USE_A_FILE, problems);
        return sections.find("external_labels")
                .map(labels ->
                        labels.mapScalars(
                                label -> Variables.expandLabel(label, System.getenv(), problems)))
                .map(labels -> sections.with("external_labels", labels))
                .orElse(sections);
    }

    private static WithOnCall<Read> read(Path file, Fields top) {
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("/"));
        List<String> globs =
                top.texts("rule_files").stream()
                        .map(glob -> folder.resolve(glob).normalize().toString())
                        .toList();
        Evaluation evaluation =
                top.fields("evaluation")
                        .map(fields -> evaluation(fields, folder))
                        .orElse(Read.DEFAULTS.evaluation());
        Labels external = externalLabels(top);
        Duration selfScrape =
                top.fields("self_scrape").map(TocsinFile::selfScrape).orElse(DEFAULT_SELF_SCRAPE);
        OnCallReader onCall = OnCallReader.ofServer(top, folder);
        ProblemsSection problems = ProblemsSection.read(top, ProblemSettings.DEFAULT);
        Outgoing outgoing = outgoing(top, onCall, problems, new AlertingReader(folder).read(top));
        Storages storages = new StoragesReader(folder).read(top);
        Otlp otlp = OtlpReader.read(top);
        SilenceSettings silences =
                top.fields("silences").map(SilencesReader::read).orElse(SilenceSettings.DEFAULT);
        Optional<ShadowRules> shadowRules = new ShadowRulesReader(folder).read(top);
        Scopes scopes =
                top.fields("scopes").map(new ScopesReader(folder)::read).orElse(Scopes.DEFAULT);
        top.done("tocsin.yml");
        return new WithOnCall<>(
                new Read(
                        globs,
                        evaluation,
                        external,
                        selfScrape,
                        outgoing,
                        storages,
                        otlp,
                        silences,
                        shadowRules,
                        scopes),
                onCall.config(Map.of()).with(problems.settings()));
    }

    private static Outgoing outgoing(
            Fields top, OnCallReader onCall, ProblemsSection problems, Alerting alerting) {
        OutboxReader.Read outbox = OutboxReader.read(top, onCall);
        return new Outgoing(
                outbox.terms(),
                DestinationsReader.read(top),
                MustacheFields.read(top),
                alerting,
                outbox.names().andThen(onCall::checkReceivers).andThen(problems.names()));
    }

    private static Evaluation evaluation(Fields fields, Path folder) {
        var _ = PerSource.read(fields, folder);
        var _ = SourceTimeout.read(fields);
        var _ = CatchUpWait.read(fields);
        Evaluation defaults = Read.DEFAULTS.evaluation();
        Duration interval = fields.duration("interval").orElse(defaults.interval());
        if (!interval.isPositive()) {
            fields.problem("interval", "must be greater than zero");
        }
        var read =
                new Evaluation(
                        interval,
                        fields.duration("query_offset").orElse(defaults.queryOffset()),
                        fields.duration("resend_delay").orElse(defaults.resendDelay()),
                        operation(fields),
                        fields.bool("quarantine").orElse(false));
        fields.done("evaluation");
        return read;
    }

    private static Operation operation(Fields fields) {
        Operation defaults = Operation.DEFAULT;
        return new Operation(
                fields.parsed("downtime", TocsinFile::downtime).orElse(defaults.downtime()),
                catchUpIterations(fields),
                number(fields, "concurrency", defaults.concurrency()),
                fields.duration("input_wait").orElse(defaults.inputWait()),
                new Restoration(
                        fields.duration("for_outage_tolerance")
                                .orElse(defaults.restoration().outageTolerance()),
                        fields.duration("for_grace_period")
                                .orElse(defaults.restoration().gracePeriod())),
                fields.duration("late_data_tolerance"),
                fields.duration("max_settle").orElse(defaults.maxSettle()));
    }

    private static int catchUpIterations(Fields fields) {
        if (fields.has("catch_up_slots") && fields.has("catch_up_iterations")) {
            fields.problem(
                    "catch_up_slots",
                    "is the deprecated name of catch_up_iterations; set only one of them");
        }
        return number(
                fields,
                "catch_up_iterations",
                number(fields, "catch_up_slots", Operation.DEFAULT.mostCaughtUp()));
    }

    private static Downtime downtime(String word) {
        return switch (word) {
            case "recheck" -> Downtime.RECHECK;
            case "count" -> Downtime.COUNT;
            case "freeze" -> Downtime.FREEZE;
            default ->
                    throw new IllegalArgumentException(
                            "expected recheck, count or freeze, found \"" + word + "\"");
        };
    }

    private static int number(Fields fields, String key, int otherwise) {
        long number = fields.integer(key).orElse((long) otherwise);
        if (number < 0 || number > MAX_COUNT) {
            fields.problem(key, "expected a number from 0 to " + MAX_COUNT);
        }
        return Math.clamp(number, 0, MAX_COUNT);
    }

    private static Duration selfScrape(Fields fields) {
        Duration interval = fields.duration("interval").orElse(DEFAULT_SELF_SCRAPE);
        fields.done("self_scrape");
        return interval;
    }

    private static Labels externalLabels(Fields top) {
        var labels = top.textMap("external_labels");
        for (String name : labels.keySet()) {
            if (!LabelNames.isUtf8(name) || name.equals(Labels.METRIC_NAME)) {
                top.problem("external_labels", "\"" + name + "\" is not a valid label name");
            }
        }
        return Labels.of(labels);
    }
}
