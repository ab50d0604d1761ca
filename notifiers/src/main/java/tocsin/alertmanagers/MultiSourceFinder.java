package tocsin.alertmanagers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alertmanagers.Discovery.TargetGroup;

/// Resolves several names or files independently. A source that fails keeps its previous targets.
/// Not thread-safe.
final class MultiSourceFinder<S> implements Finder {
  private static final Logger LOG = LoggerFactory.getLogger(MultiSourceFinder.class);

  private final Sources<S> sources;
  private final Lookup<S> lookup;
  private final Map<S, List<TargetGroup>> last = new HashMap<>();

  /// Lists the current names or files.
  interface Sources<S> {
    List<S> now() throws IOException;
  }

  /// Resolves one source.
  interface Lookup<S> {
    List<TargetGroup> find(S source) throws IOException;
  }

  MultiSourceFinder(Sources<S> sources, Lookup<S> lookup) {
    this.sources = sources;
    this.lookup = lookup;
  }

  @Override
  public List<TargetGroup> find() throws IOException {
    List<S> now = sources.now();
    last.keySet().retainAll(now);
    @Nullable IOException first = null;
    int failed = 0;
    for (S source : now) {
      try {
        last.put(source, lookup.find(source));
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("source", source)
            .addKeyValue("err", e.toString())
            .log("Alertmanager discovery failed for one source");
        first = first == null ? e : first;
        failed++;
      }
    }
    if (first != null && failed == now.size()) {
      throw first;
    }
    var groups = new ArrayList<TargetGroup>();
    now.forEach(source -> groups.addAll(last.getOrDefault(source, List.of())));
    return groups;
  }
}
