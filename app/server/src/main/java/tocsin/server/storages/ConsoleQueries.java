package tocsin.server.storages;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.settings.Storages;
import tocsin.duration.DurationText;
import tocsin.labels.Scope;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.ui.graph.Queries;
import tocsin.storage.remote.LogsQl;

/// The storages that the console can query. The default is the one that the API reads.
public final class ConsoleQueries implements Queries {
  /// The name of the storage of `--prometheus.url`. No name in `tocsin.yml` can have a dot.
  static final String PROMETHEUS = "prometheus.url";

  private final RulesPart rules;
  private volatile Loaded loaded = new Loaded(Storages.NONE, Map.of());

  private record Loaded(Storages config, Map<String, ConfinableQueries> byName) {}

  ConsoleQueries(RulesPart rules) {
    this.rules = rules;
  }

  /// Replaces the storages after a reload.
  public void use(Storages config, Map<String, ConfinableQueries> byName) {
    loaded = new Loaded(config, Map.copyOf(byName));
  }

  @Override
  public List<String> storages() {
    Loaded current = loaded;
    return Stream.concat(
            Stream.of(current.config().api()), current.byName().keySet().stream().sorted())
        .distinct()
        .toList();
  }

  @Override
  public String storageOf(RuleGroupSpec group) {
    return loaded.config().of(group);
  }

  @Override
  public Optional<String> storageOfPostedAlerts() {
    Loaded current = loaded;
    String name = current.byName().containsKey(PROMETHEUS) ? PROMETHEUS : current.config().api();
    return name.equals(Storages.LOCAL) ? Optional.empty() : Optional.of(name);
  }

  @Override
  public Optional<String> windowOf(RuleGroupSpec group, RuleSpec rule) {
    if (loaded.config().language(group) != QueryLanguage.LOGSQL) {
      return Optional.empty();
    }
    return Optional.of(
        LogsQl.hasTimeFilter(rule.expression())
            ? "its own _time filter"
            : "the last " + group.interval().map(DurationText::format).orElse("interval"));
  }

  /// What a group's rules read.
  public Queries.Storage readBy(RuleGroupSpec group) {
    String name = storageOf(group);
    ConfinableQueries storage = storage(name);
    // No scope has a member's own `up`.
    if (name.equals(Storages.LOCAL)
        && group.scope().isEmpty()
        && storage instanceof EngineQueries local) {
      return new EngineQueries(local.engine().withoutOwnSeries());
    }
    return storage.readBy(group);
  }

  /// The part of the embedded store that a group's rules may read.
  public Queries.Storage embeddedFor(RuleGroupSpec group) {
    ConfinableQueries storage = storage(Storages.LOCAL);
    return group.scope().map(storage::confinedTo).orElse(storage);
  }

  /// What a scope may read of a storage.
  public Queries.Storage storage(Optional<Scope> scope, String name) {
    ConfinableQueries storage = storage(name);
    return scope.map(storage::confinedTo).orElse(storage);
  }

  /// Looks only at groups without a scope, because the expression of any other names its scope
  /// itself.
  @Override
  public Queries.Storage storageFor(Optional<Scope> scope, String name, String expression) {
    if (scope.isPresent()
        || !(name.isEmpty() ? storages().getFirst() : name).equals(Storages.LOCAL)) {
      return storage(scope, name);
    }
    try {
      for (RuleGroupView group : rules.groups()) {
        if (group.spec().scope().isEmpty()
            && storageOf(group.spec()).equals(Storages.LOCAL)
            && group.rules().stream().anyMatch(rule -> rule.query().equals(expression))) {
          return readBy(group.spec());
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return storage(name);
  }

  /// A storage with the series of all teams, or the default if the name is empty.
  public ConfinableQueries storage(String name) {
    Loaded current = loaded;
    ConfinableQueries storage =
        current.byName().get(name.isEmpty() ? current.config().api() : name);
    if (storage == null) {
      throw new IllegalArgumentException("No storage named \"" + name + "\" is configured.");
    }
    return storage;
  }
}
