package tocsin.config.settings;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.config.Wildcards;
import tocsin.http.HttpSettings;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceGroups;

/// The `shadow_rules` section of `tocsin.yml`: which groups are evaluated without notifying, and
/// which servers they are compared with.
///
/// @param groups the groups that are being moved
/// @param live those of them that have left shadow mode
/// @param interval the time between comparisons
/// @param tolerance how much longer than one evaluation interval the two sides may disagree
/// @param ignoredLabels left out on both sides
public record ShadowRules(
    List<Server> servers,
    List<Selector> groups,
    List<Selector> live,
    Duration interval,
    Duration tolerance,
    Set<String> ignoredLabels) {
  /// Copies the collections.
  public ShadowRules {
    servers = List.copyOf(servers);
    groups = List.copyOf(groups);
    live = List.copyOf(live);
    ignoredLabels = Set.copyOf(ignoredLabels);
  }

  /// A Prometheus or vmalert that evaluates the rules today.
  ///
  /// @param urls its replicas, tried in order
  /// @param queryUrls the storage that it reads; empty if it answers queries itself
  public record Server(List<URI> urls, List<URI> queryUrls, Duration timeout, HttpSettings http) {
    /// Copies the lists.
    public Server {
      urls = List.copyOf(urls);
      queryUrls = List.copyOf(queryUrls);
    }
  }

  /// Selects rule groups by file and name.
  ///
  /// @param text the selector as written, for messages
  public record Selector(Pattern file, Pattern group, String text) {
    /// Whether it selects a group. It selects the copies for all sources, or none.
    public boolean matches(String ofFile, String ofGroup) {
      return Wildcards.matchesFile(file, SourceGroups.writtenFile(ofFile))
          && group.matcher(ofGroup).matches();
    }
  }

  /// Whether a group is one of those that are being moved.
  public boolean covers(String file, String group) {
    return groups.stream().anyMatch(selector -> selector.matches(file, group));
  }

  /// Whether a group is evaluated without notifying.
  public boolean isShadow(RuleGroupSpec group) {
    return covers(group.file(), group.name())
        && live.stream().noneMatch(each -> each.matches(group.file(), group.name()));
  }
}
