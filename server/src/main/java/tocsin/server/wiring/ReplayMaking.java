package tocsin.server.wiring;

import tocsin.config.rules.RuleTemplates;
import tocsin.files.TextFiles;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.reload.ConfigPart;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Over;
import tocsin.server.replay.Replays.Asked;
import tocsin.server.replay.Replays.Rules;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replays over what this member stores, of what runs now or of texts somebody sends.
///
/// @param history the samples
/// @param externalUrl for links in alerts
public record ReplayMaking(
        ConfigPart config, Engine.Limits limits, SeriesSource history, String externalUrl)
        implements ReplayResource.Making {
    @Override
    public Asked of(
            ReplayResource.Stretch stretch, Optional<Rules> rules, Optional<String> routing) {
        ConfigPart.Loaded now = now();
        RuleSettings settings = RulesPart.settings(now.own(), externalUrl);
        PipelineConfig runs = now.routing().pipeline();
        var before = new Change(now.rules(), settings, Optional.of(runs));
        List<RuleGroupSpec> groups =
                rules.map(text -> groups(text, now.rules())).orElse(now.rules());
        PipelineConfig routes = routing.map(text -> config.routing(text).pipeline()).orElse(runs);
        var options =
                new EngineOptions(
                        ParserOptions.SERVER,
                        EngineOptions.SERVER.lookback(),
                        settings::interval,
                        false,
                        false,
                        false);
        var over =
                new Over(
                        history,
                        stretch.from(),
                        stretch.to(),
                        stretch.night(),
                        options,
                        limits,
                        System::nanoTime);
        return new Asked(
                over,
                new Change(groups, settings, Optional.of(routes)),
                stretch.compares() ? Optional.of(before) : Optional.empty(),
                rules,
                routing);
    }

    private ConfigPart.Loaded now() {
        return config.current()
                .orElseThrow(() -> new IllegalArgumentException("nothing is loaded yet"));
    }

    /// The groups of a text, with those of all files that it does not take the place of.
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
    public String text(String file) {
        if (!files().contains(file)) {
            throw new IllegalArgumentException("no rule file " + file + " runs here");
        }
        try {
            return TextFiles.read(Path.of(file));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
