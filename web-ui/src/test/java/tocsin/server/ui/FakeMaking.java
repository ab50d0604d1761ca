package tocsin.server.ui;

import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.memory.MemorySeries;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Over;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.Asked;
import tocsin.yaml.Problems;

import java.util.List;
import java.util.Optional;

/// Replays over no samples at all, and of alerts alone. One rule file runs.
public final class FakeMaking implements ReplayResource.Making {
    public static final String FILE = "/etc/rules/<b>.yml";
    public static final String RUNS =
            "groups: [{name: g, rules: [{alert: Always, expr: vector(time()) > 1767600000}]}]";

    @Override
    public Asked of(
            ReplayResource.Stretch stretch,
            Optional<Replays.Rules> rules,
            Optional<String> config) {
        var over =
                new Over(
                        new MemorySeries(),
                        stretch.from(),
                        stretch.to(),
                        stretch.night(),
                        EngineOptions.SERVER,
                        Engine.Limits.SERVER,
                        () -> 0);
        return new Asked(
                over,
                change(rules.map(Replays.Rules::text).orElse(RUNS)),
                Optional.of(change(RUNS)),
                rules,
                config);
    }

    private static Change change(String text) {
        var problems = new Problems();
        List<RuleGroupSpec> groups = RuleFile.read(FILE, text, _ -> {}, problems);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.report());
        }
        return new Change(groups, RuleSettings.defaults("http://x"), Optional.empty());
    }

    @Override
    public List<String> files() {
        return List.of(FILE);
    }

    @Override
    public String text(String file) {
        if (!file.equals(FILE)) {
            throw new IllegalArgumentException("no rule file " + file + " runs here");
        }
        return RUNS;
    }
}
