package tocsin.server.cli.kubernetes;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tocsin.duration.GoDuration;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.kubernetes.Listing.Selection;
import tocsin.server.kubernetes.ObjectDirectory;

/// `kubernetes sync`. The chart runs it as a sidecar, so that the server neither holds a Kubernetes
/// token nor depends on the API being available.
@Command(
    name = "sync",
    description = "Copy PrometheusRule and AlertmanagerConfig objects for a server.")
final class Sync implements Callable<Integer> {
  /// Also the shortest time between two listings.
  private static final Duration STEP = Duration.ofSeconds(1);

  private final Globals globals;

  @Option(
      names = "--kubernetes.url",
      required = true,
      paramLabel = "URL",
      description = "The API server. Credentials come from --http.config.file.")
  String url = "";

  @Option(
      names = "--interval",
      description = "Keep running, and read Secrets again this often (default: run once).")
  String interval = "0s";

  @Option(
      names = "--rules.directory",
      paramLabel = "DIRECTORY",
      description = "Where to keep PrometheusRule objects.")
  @Nullable Path rules;

  @Option(
      names = "--rules.selector",
      paramLabel = "SELECTOR",
      description = "Their labels, as in kubectl (default: all).")
  String ruleSelector = "";

  @Option(
      names = "--rules.namespace",
      paramLabel = "NAMESPACE",
      description = "A namespace to read them in. May be repeated (default: all).")
  List<String> ruleNamespaces = new ArrayList<>();

  @Option(
      names = "--rules.namespace-selector",
      paramLabel = "SELECTOR",
      description = "The labels that their namespaces must have.")
  String ruleNamespaceSelector = "";

  @Option(
      names = "--routes.directory",
      paramLabel = "DIRECTORY",
      description = "Where to keep AlertmanagerConfig objects, with their secrets.")
  @Nullable Path routes;

  @Option(
      names = "--routes.last-valid-directory",
      paramLabel = "DIRECTORY",
      description = "A lasting place for their last valid versions, without secrets.")
  @Nullable Path lastValidRoutes;

  @Option(
      names = "--routes.selector",
      paramLabel = "SELECTOR",
      description = "Their labels, as in kubectl (default: all).")
  String routeSelector = "";

  @Option(
      names = "--routes.namespace",
      paramLabel = "NAMESPACE",
      description = "A namespace to read them in. May be repeated (default: all).")
  List<String> routeNamespaces = new ArrayList<>();

  @Option(
      names = "--routes.namespace-selector",
      paramLabel = "SELECTOR",
      description = "The labels that their namespaces must have.")
  String routeNamespaceSelector = "";

  @Option(names = "--routes.base-only", description = "Read only the one of --base-object.")
  boolean baseOnly;

  @Mixin Conversion conversion = new Conversion();

  Sync(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws InterruptedException {
    Duration pause = parseInterval(interval);
    List<Mirror> mirrors = mirrors(pause);
    try {
      if (!pause.isPositive()) {
        return step(mirrors) ? 0 : 1;
      }
      step(mirrors);
      mirrors.forEach(Mirror::startWatching);
      while (true) {
        Thread.sleep(STEP);
        step(mirrors);
      }
    } finally {
      mirrors.forEach(Mirror::close);
    }
  }

  private static boolean step(List<Mirror> mirrors) {
    boolean succeeded = true;
    for (Mirror mirror : mirrors) {
      succeeded &= mirror.step(Instant.now());
    }
    return succeeded;
  }

  private List<Mirror> mirrors(Duration pause) {
    conversion.checkFlags();
    if (Objects.equals(rules, routes)) {
      throw new CommandException(
          "set --rules.directory, --routes.directory, or both to different directories");
    }
    var mirrors = new ArrayList<Mirror>();
    if (routes != null) {
      Optional<String> selector = baseOnly ? Optional.empty() : Optional.of(routeSelector);
      var selection =
          new Selection(ObjectKind.ROUTES, selector, routeNamespaces, routeNamespaceSelector);
      mirrors.add(mirror(selection, routes, pause));
    }
    if (rules != null) {
      var selection =
          new Selection(
              ObjectKind.RULES, Optional.of(ruleSelector), ruleNamespaces, ruleNamespaceSelector);
      mirrors.add(mirror(selection, rules, pause));
    }
    return mirrors;
  }

  private Mirror mirror(Selection selection, Path directory, Duration pause) {
    return new Mirror(
        new KubernetesApi(globals.server(url)),
        selection,
        conversion,
        new ObjectDirectory(directory),
        Optional.ofNullable(selection.kind() == ObjectKind.ROUTES ? lastValidRoutes : null)
            .map(folder -> new LastValidObjects(folder, globals.streams().err())),
        pause,
        globals.streams().err());
  }

  static Duration parseInterval(String interval) {
    try {
      return GoDuration.parse(interval);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--interval: " + e.getMessage());
    }
  }
}
