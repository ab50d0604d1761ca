package tocsin.server.wiring;

import tocsin.alert.Alert;
import tocsin.config.AlertmanagerFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.files.TextFiles;
import tocsin.metering.internal.RequestMemory;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.explain.ExplainSource;
import tocsin.server.reload.ConfigPart;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.replay.Replays.Rules;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Builds replays of the running or a submitted configuration over this member's storages.
///
/// @param relabel applies external labels and relabelling to the alerts of rules
/// @param externalUrl for links in alerts
record MemberReplayFactory(
        ConfigPart config,
        Engine.Limits limits,
        Supplier<ReplayStorages> storages,
        ExplainSource recorded,
        UnaryOperator<List<Alert>> relabel,
        String externalUrl)
        implements ReplayResource.ReplayFactory {
    @Override
    public ReplayRequest of(
            ReplayResource.ReplayRange range, Optional<Rules> rules, Optional<String> routing)
            throws InterruptedException {
        ConfigPart.Loaded now = now();
        RuleSettings settings = RulesPart.settings(now.own(), externalUrl);
        PipelineConfig runs = now.routing().pipeline();
        var before = new Change(now.rules(), settings, Optional.of(runs));
        long chargedBefore = RequestMemory.charged();
        List<RuleGroupSpec> groups =
                rules.map(text -> groups(text, now.rules())).orElse(now.rules());
        Optional<AlertmanagerFile.Read> submitted = routing.map(config::routing);
        PipelineConfig routes =
                submitted.map(read -> read.pipeline().with(runs.outbox())).orElse(runs);
        var options =
                new EngineOptions(
                        ParserOptions.SERVER,
                        EngineOptions.SERVER.lookback(),
                        settings::interval,
                        false,
                        false,
                        false);
        var recording =
                new Recording(
                        recorded.history(),
                        Recording.alertNames(now.rules(), groups),
                        Optional.of(recorded::alerts),
                        relabel,
                        recorded.synchronize());
        var input =
                new Input(
                        storages.get()
                                .open(
                                        Stream.concat(now.rules().stream(), groups.stream())
                                                .toList()),
                        recording,
                        range.from(),
                        range.to(),
                        range.night(),
                        options,
                        limits,
                        System::nanoTime);
        return new ReplayRequest(
                input,
                new Change(groups, settings, Optional.of(routes)),
                range.compares() ? Optional.of(before) : Optional.empty(),
                rules,
                submitted.map(AlertmanagerFile.Read::printed),
                RequestMemory.charged() - chargedBefore);
    }

    private ConfigPart.Loaded now() {
        return config.current()
                .orElseThrow(
                        () -> new IllegalArgumentException("the configuration is not loaded yet"));
    }

    /// The submitted groups, and those of the files that they do not replace.
    private List<RuleGroupSpec> groups(Rules rules, List<RuleGroupSpec> now) {
        var problems = new Problems();
        var groups = new ArrayList<RuleGroupSpec>();
        rules.file()
                .ifPresent(file ->
                        now.stream()
                                .filter(each -> !each.file().equals(file))
                                .forEach(groups::add));
        groups.addAll(
                RuleFile.read(
                        rules.file().orElse("rules"),
                        rules.text(),
                        RuleTemplates.checking(config::check),
                        problems));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.report().strip());
        }
        return groups;
    }

    @Override
    public List<String> files() {
        return config.current().stream()
                .flatMap(loaded -> loaded.rules().stream())
                .map(RuleGroupSpec::file)
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Optional<String> fileOf(String alertName) {
        return now().rules().stream()
                .filter(group ->
                        group.rules().stream().anyMatch(rule -> rule.name().equals(alertName)))
                .map(RuleGroupSpec::file)
                .findFirst();
    }

    @Override
    public String text(String file) {
        if (!files().contains(file)) {
            throw new IllegalArgumentException("no rule file " + file + " is loaded");
        }
        try {
            return TextFiles.read(Path.of(file));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
