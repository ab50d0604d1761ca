package tocsin.server.ui;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tocsin.history.EventStore;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.server.api.alertmanager.FakeAlerting;
import tocsin.server.explain.HistoryOnly;
import tocsin.server.explain.RuleSource;
import tocsin.server.member.services.Explanations;

/// A member without alerts, rules or history. The server's tests cover the pages that use it.
final class EmptyExplainSource implements RuleSource {
  static Explanations service() {
    return new Explanations(
        new HistoryOnly(history(), FakeAlerting.NOW), _ -> new EmptyExplainSource());
  }

  static EventStore history() {
    try {
      return EventStore.read(Path.of("no-history"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<RuleGroupView> groups() {
    return List.of();
  }

  @Override
  public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
    return List.of();
  }
}
