package tocsin.server.ui;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.history.EventStore;
import tocsin.labels.Scope;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.memory.MemorySeries;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.replay.Baseline;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.yaml.Problems;

/// Replays one rule file without samples or routing.
public final class FakeMaking implements ReplayResource.ReplayFactory {
  public static final String FILE = "/etc/rules/<b>.yml";
  public static final String RUNS =
      "groups: [{name: g, rules: [{alert: Always, expr: vector(time()) > 1767600000}]}]";

  @Override
  public ReplayRequest of(
      Optional<Scope> scope, ReplayResource.ReplayRange range, ReplayResource.Submitted change) {
    Optional<Replays.Rules> rules = change.rules();
    var input =
        new Input(
            new MemorySeries(),
            new Recording(noHistory(), Set.of("Always"), false),
            range.from(),
            range.to(),
            range.night(),
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            () -> 0);
    return new ReplayRequest(
        input,
        change(rules.map(Replays.Rules::text).orElse(RUNS)),
        Optional.of(new Baseline(change(RUNS))),
        rules,
        change.config(),
        0,
        Optional.empty(),
        List.of("rules.yml"),
        true);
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
  public List<String> files(Optional<Scope> scope) {
    return List.of(FILE);
  }

  @Override
  public Optional<String> fileOf(Optional<Scope> scope, String alertName) {
    return alertName.equals("Always") ? Optional.of(FILE) : Optional.empty();
  }

  @Override
  public String text(Optional<Scope> scope, String file) {
    if (!file.equals(FILE)) {
      throw new IllegalArgumentException("no rule file " + file + " is loaded");
    }
    return RUNS;
  }

  private static EventStore noHistory() {
    try {
      return EventStore.read(Path.of("no-history"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
