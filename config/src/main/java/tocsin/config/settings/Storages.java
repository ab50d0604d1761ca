package tocsin.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.config.Wildcards;
import tocsin.http.HttpSettings;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.group.SourceGroups;

/// The `storages` and `storage` sections of `tocsin.yml`.
///
/// @param api the storage that the API reads
/// @param rules the storage of rule groups that match no route
/// @param routes choose a storage for a rule group; the first match wins
public record Storages(List<Storage> all, String api, String rules, List<Route> routes) {
  /// The name of the embedded storage.
  public static final String LOCAL = "local";

  /// The default: everything uses the embedded store.
  public static final Storages NONE = new Storages(List.of(), LOCAL, LOCAL, List.of());

  private static final Duration LOGS_OFFSET = Duration.ofSeconds(30);

  /// Copies the lists.
  public Storages {
    all = List.copyOf(all);
    routes = List.copyOf(routes);
  }

  /// A remote storage.
  ///
  /// @param write where rule results are sent; if empty, they go to the embedded store
  /// @param multiTenant whether it keeps teams apart by the header `X-Scope-OrgID`, and not by a
  ///   label
  public record Storage(String name, Source source, Optional<Write> write, boolean multiTenant) {
    /// A storage without tenants.
    public Storage(String name, Source source, Optional<Write> write) {
      this(name, source, write, false);
    }

    /// The language of its rules.
    public QueryLanguage language() {
      return source instanceof Source.Query query ? query.language() : QueryLanguage.PROMQL;
    }
  }

  /// Where samples come from.
  public sealed interface Source {
    /// A remote server evaluates the queries.
    ///
    /// @param urls equivalent servers, tried in order
    /// @param acceptsPartial whether partial responses are accepted
    record Query(
        List<URI> urls,
        Duration timeout,
        boolean acceptsPartial,
        HttpSettings http,
        QueryLanguage language)
        implements Source {
      /// A server with PromQL.
      public Query(List<URI> urls, Duration timeout, boolean acceptsPartial, HttpSettings http) {
        this(urls, timeout, acceptsPartial, http, QueryLanguage.PROMQL);
      }

      /// Copies the list.
      public Query {
        urls = List.copyOf(urls);
      }
    }

    /// Samples are fetched by remote read and evaluated locally.
    ///
    /// @param urls equivalent servers, tried in order
    /// @param chunks whether to request streamed chunks
    /// @param sampleLimit the maximum number of samples in a response
    record Read(
        List<URI> urls, Duration timeout, boolean chunks, long sampleLimit, HttpSettings http)
        implements Source {
      /// Copies the list.
      public Read {
        urls = List.copyOf(urls);
      }
    }

    /// A Prometheus or Tocsin data directory, read once when it is opened.
    record Folder(Path path) implements Source {}
  }

  /// The remote-write target for rule results.
  ///
  /// @param samplesPerSend the maximum number of samples in a request
  /// @param maxPending the queue's capacity in samples; rules fail when it is full
  /// @param shards limits the number of concurrent requests
  public record Write(
      URI url,
      Duration timeout,
      int samplesPerSend,
      int maxPending,
      Shards shards,
      HttpSettings http) {}

  /// The minimum and maximum number of remote-write shards.
  public record Shards(int min, int max) {}

  /// Assigns a storage to the rule groups whose file and name match.
  public record Route(Optional<Pattern> file, Optional<Pattern> group, String storage) {
    /// Whether the route matches a group.
    public boolean fits(String ofFile, String ofGroup) {
      return file.map(pattern -> Wildcards.matchesFile(pattern, SourceGroups.writtenFile(ofFile)))
              .orElse(true)
          && group.map(pattern -> pattern.matcher(ofGroup).matches()).orElse(true);
    }
  }

  /// The storage of a rule group that has no `type`.
  public String of(String file, String group) {
    return of(file, group, false);
  }

  /// The storage of a rule group.
  public String of(RuleGroupSpec group) {
    return of(group.file(), group.name(), group.extensions().logsQl());
  }

  /// The language of a rule group's storage.
  public QueryLanguage language(RuleGroupSpec group) {
    return named(of(group)).map(Storage::language).orElse(QueryLanguage.PROMQL);
  }

  /// A group's offset. Logs arrive late, and a window that was read too early is never read again.
  ///
  /// @param usual the default for all groups
  public Duration queryOffset(RuleGroupSpec group, Duration usual) {
    return group
        .queryOffset()
        .orElse(
            language(group).readsLogs() && usual.compareTo(LOGS_OFFSET) < 0 ? LOGS_OFFSET : usual);
  }

  /// Gives the groups on logs their default offset, and the interval that their queries need.
  public List<RuleGroupSpec> withDefaults(List<RuleGroupSpec> groups, RuleSettings settings) {
    return groups.stream()
        .map(group -> language(group).readsLogs() ? withDefaults(group, settings) : group)
        .toList();
  }

  private RuleGroupSpec withDefaults(RuleGroupSpec group, RuleSettings settings) {
    return new RuleGroupSpec(
        group.file(),
        group.name(),
        Optional.of(group.interval().orElse(settings.interval())),
        Optional.of(queryOffset(group, settings.queryOffset())),
        group.limit(),
        group.rules(),
        group.scope(),
        group.extensions());
  }

  /// The storage with this name; empty for the embedded store.
  public Optional<Storage> named(String name) {
    return all.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /// The storage of a rule group.
  ///
  /// @param logsQl whether it has `type: vlogs`; it then defaults to the only storage for LogsQL
  public String of(String file, String group, boolean logsQl) {
    List<Storage> logs =
        all.stream().filter(each -> logsQl && each.language() == QueryLanguage.LOGSQL).toList();
    return routes.stream()
        .filter(route -> route.fits(file, group))
        .findFirst()
        .map(Route::storage)
        .orElse(logs.size() == 1 ? logs.getFirst().name() : rules);
  }
}
