package tocsin.labels;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The labels that tell the replicas of a Prometheus apart without a flag.
public final class ReplicaLabels {
  /// That of the Prometheus Operator, and that of Mimir.
  public static final List<String> NAMES = List.of("prometheus_replica", "__replica__");

  /// An `instance` that is the scraper's own host, then the name of a replica, and the rest.
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "((?:\\w+://)?(?:localhost|127(?:\\.\\d+){3}|0\\.0\\.0\\.0|\\[::1?])|(?=(?:@[^:/]+)?:\\d+$))(@[^:/]+)?([:/].*|)");

  private ReplicaLabels() {}

  /// The `instance` under which a standby's own host is stored, such as `localhost@b:9100`; empty
  /// for any other target. A label of its own would break joins `on (instance)`.
  public static Optional<String> onOwnHost(String instance, String replica) {
    var parts = LOOPBACK.matcher(instance);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String name = replica.replace(':', '_').replace('/', '_');
    return Optional.of(parts.group(1) + "@" + name + parts.group(3));
  }

  /// Undoes [#onOwnHost], so that an alert has the labels that the standby would give it.
  public static Labels asScraped(Labels stored) {
    String instance = stored.get("instance");
    if (instance.indexOf('@') < 0) {
      return stored;
    }
    var parts = LOOPBACK.matcher(instance);
    return parts.matches() ? stored.with("instance", parts.group(1) + parts.group(3)) : stored;
  }
}
