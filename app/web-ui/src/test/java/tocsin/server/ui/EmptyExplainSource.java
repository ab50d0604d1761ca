package tocsin.server.ui;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.pipeline.Explanation;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.server.api.alertmanager.FakeAlerting;
import tocsin.server.explain.ExplainService;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.RuleSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A member without alerts, rules or history. The server's tests cover the pages that use it.
final class EmptyExplainSource implements ExplainSource, RuleSource {
    static ExplainService service() {
        var empty = new EmptyExplainSource();
        return new ExplainService(empty, empty);
    }

    @Override
    public Instant now() {
        return FakeAlerting.NOW;
    }

    @Override
    public EventStore history() {
        try {
            return EventStore.read(Path.of("no-history"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> synchronize() {
        return List.of();
    }

    @Override
    public Optional<Explanation> explain(
            Fingerprint alert, List<Event> events, Optional<Scope> scope) {
        return Optional.empty();
    }

    @Override
    public List<Alert> alerts() {
        return List.of();
    }

    @Override
    public List<Labels> labels(Set<Fingerprint> alerts) {
        return List.of();
    }

    @Override
    public boolean discards(String receiver) {
        return false;
    }

    @Override
    public MemoryPool memory() {
        return MemoryBudget.unlimited().pool(MemoryUse.QUERIES);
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
