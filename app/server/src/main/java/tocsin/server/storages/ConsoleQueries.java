package tocsin.server.storages;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.settings.Storages;
import tocsin.duration.DurationText;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.http.RequestScope;
import tocsin.server.ui.graph.Queries;
import tocsin.storage.remote.LogsQl;

/// The storages that the console can query. The default is the one that the API reads.
public final class ConsoleQueries implements Queries {
  /// The name of the storage of `--prometheus.url`. No name in `tocsin.yml` can have a dot.
  static final String PROMETHEUS = "prometheus.url";

  private volatile Loaded loaded = new Loaded(Storages.NONE, Map.of());

  private record Loaded(Storages config, Map<String, ConfinableQueries> byName) {}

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

  /// A view for requests, whose queries read only what is in the scope of the request.
  public Queries forRequests() {
    ConsoleQueries all = this;
    return new Queries() {
      @Override
      public List<String> storages() {
        return all.storages();
      }

      @Override
      public String storageOf(RuleGroupSpec group) {
        return all.storageOf(group);
      }

      @Override
      public Optional<String> storageOfPostedAlerts() {
        return all.storageOfPostedAlerts();
      }

      @Override
      public Optional<String> windowOf(RuleGroupSpec group, RuleSpec rule) {
        return all.windowOf(group, rule);
      }

      @Override
      public Queries.Storage storage(String name) {
        ConfinableQueries storage = all.storage(name);
        return RequestScope.current().map(storage::confinedTo).orElse(storage);
      }
    };
  }

  @Override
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
