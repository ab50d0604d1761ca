package tocsin.rules.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.StringJoiner;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.eval.Engine;
import tocsin.rules.RuleGroupSpec;

/// The copy of a group for one source. It is a group with a scope, whose `file` names the source as
/// a tenant's names the tenant: `source://cluster=eu/FILE`. No path starts like that.
public final class SourceGroups {
  private static final String SCHEME = "source://";

  private SourceGroups() {}

  /// The copy of a group for a source. Its scope is one of the source's labels.
  public static RuleGroupSpec copy(RuleGroupSpec group, Labels source) {
    RuleGroupSpec copy = group;
    for (int i = 0; i < source.size(); i++) {
      copy = copy.confinedTo(Scope.of(source.name(i), source.value(i)));
    }
    return copy.inFile(prefixOf(source) + group.file());
  }

  /// How the files of a source's copies begin.
  public static String prefixOf(Labels source) {
    var prefix = new StringJoiner(",", SCHEME, "/");
    source.forEachLabel((name, value) -> prefix.add(name + "=" + URLEncoder.encode(value, UTF_8)));
    return prefix.toString();
  }

  /// The key of a group as it was before [#copy].
  public static String writtenKey(RuleGroupSpec group) {
    return group.inFile(writtenFile(group.file())).key();
  }

  /// The labels of a group's source; empty if it is no copy.
  public static Labels sourceOf(RuleGroupSpec group) {
    String source = sourceIn(group.file());
    if (group.scope().isEmpty() || source.isEmpty()) {
      return Labels.EMPTY;
    }
    var labels = new HashMap<String, String>();
    for (String pair : source.split(",", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        labels.put(pair.substring(0, equals), URLDecoder.decode(pair.substring(equals + 1), UTF_8));
      }
    }
    return Labels.of(labels);
  }

  /// The file as it was before [#copy]. It decides the evaluation times, as in each source's
  /// server, so the copies run together and share their writes to disk.
  public static String writtenFile(String file) {
    return file.startsWith(SCHEME) ? file.substring(file.indexOf('/', SCHEME.length()) + 1) : file;
  }

  /// What the rules of a group read.
  public static Engine engineOf(RuleGroupSpec group, Engine all) {
    return group.sourceTenants().map(all::forTenants).orElseGet(() -> resultsOf(group, all));
  }

  /// Where the rules of a group find their own earlier results.
  public static Engine resultsOf(RuleGroupSpec group, Engine all) {
    Labels source = sourceOf(group);
    // The scope holds even if a file's name claims another source.
    return group
        .scope()
        .map(scope ->
            !source.isEmpty()
                ? (scope.contains(source) ? all : all.confinedTo(scope)).forSource(source)
                : isOfTenant(group)
                    ? all.forRulesOf(scope).forTenant(scope)
                    : all.forRulesOf(scope))
        .orElse(all);
  }

  /// Whether a tenant stored the group through the configuration API.
  public static boolean isOfTenant(RuleGroupSpec group) {
    return group.scope().isPresent() && group.file().startsWith("api://");
  }

  /// The source as a copy's file names it, such as `cluster=eu`; empty for any other file.
  public static String sourceIn(String file) {
    int end = file.indexOf('/', SCHEME.length());
    return file.startsWith(SCHEME) && end >= 0 ? file.substring(SCHEME.length(), end) : "";
  }

  /// Whether the rules of two groups may read the same series, as far as their sources decide.
  public static boolean overlap(RuleGroupSpec group, RuleGroupSpec other) {
    return mayHold(sourceOf(group), sourceOf(other));
  }

  /// Whether some labels have no other value for a label of a source.
  public static boolean mayHold(Labels source, Labels labels) {
    return source
        .filter(name -> labels.has(name) && !labels.get(name).equals(source.get(name)))
        .isEmpty();
  }
}
