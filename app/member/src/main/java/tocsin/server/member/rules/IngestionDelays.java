package tocsin.server.member.rules;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.rules.RuleGroupSpec;

/// The default `query_offset` of groups on a remote storage, which gets each scrape in pieces.
/// Thread-safe.
///
/// Such a group keeps its evaluation times, and runs that much later. So it reads the same samples
/// as with an offset, but never goes back in time when the default begins to apply, and its
/// definition is the same on members that disagree about the storage.
public final class IngestionDelays {
  /// As in vmalert. Lowering it lets rules read half a scrape, and raising it delays pages.
  private static final Duration DELAY = Duration.ofSeconds(30);

  private volatile Map<String, Server> servers = Map.of();
  private volatile Settings settings = Settings.DEFAULTS;

  /// The server behind a remote storage.
  public interface Server {
    /// Finds out what it is, unless that has been tried. Blocks for a few seconds at most.
    void identify();

    /// Whether it is known to scrape all its samples itself. Does not block.
    boolean onlyScrapes();
  }

  /// Replaces the servers, by the names of their storages.
  public void use(Map<String, Server> byStorage) {
    servers = Map.copyOf(byStorage);
  }

  /// Applies a configuration before its groups start. Blocks.
  void use(Settings loaded, List<RuleGroupSpec> groups) {
    settings = loaded;
    groups.forEach(group -> serverWithoutOffset(group).ifPresent(Server::identify));
  }

  /// How long after its time a group is evaluated.
  public Duration of(RuleGroupSpec group) {
    Optional<Server> server = serverWithoutOffset(group);
    return server.isEmpty() || server.get().onlyScrapes() ? Duration.ZERO : DELAY;
  }

  /// Empty if the group has an offset, or reads no server.
  private Optional<Server> serverWithoutOffset(RuleGroupSpec group) {
    Settings current = settings;
    if (servers.isEmpty() || group.queryOffset().isPresent() || current.setsQueryOffset()) {
      return Optional.empty();
    }
    Storages storages = current.storages();
    return Optional.ofNullable(servers.get(storages.of(group)));
  }
}
