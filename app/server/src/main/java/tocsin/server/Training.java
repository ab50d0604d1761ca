package tocsin.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tocsin.server.cli.Cli;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.log.Logging;
import tocsin.server.member.environment.StartException;
import tocsin.server.wiring.Assembly;

/// Training runs for the AOT caches. A server's starts a temporary cluster, and gives it the work
/// of an ordinary day, with or without rules and samples. The other is [CommandTraining].
///
/// The cache holds the classes that a run has loaded, which halves the time of later starts. It
/// also lists the methods that the run has compiled. The JVM compiles those without a profile, and
/// optimizes them only once they are very hot. Any other method goes through slow, profiled code
/// and the optimizing compiler after a few thousand calls. So the run should reach everything that
/// a member does regularly, but need not repeat it often.
final class Training {
  private static final String NO_ROUTES = "route: {receiver: none}\nreceivers: [{name: none}]\n";

  private final Path folder;
  private final Path config;
  private final Path rules;
  private final boolean hasRules;

  private Training(Path folder, boolean hasRules) throws IOException {
    this.hasRules = hasRules;
    this.folder = folder;
    this.config = Files.writeString(folder.resolve("alertmanager.yml"), NO_ROUTES);
    this.rules =
        Files.writeString(
            folder.resolve("rules.yml"), hasRules ? TrainingQueries.rules() : "groups: []");
  }

  /// @param arguments `commands`, `alerts`, or any other for a server with rules
  static int run(List<String> arguments) {
    Logging.configure(LogLevel.ERROR, LogFormat.LOGFMT);
    try {
      Path folder = Files.createTempDirectory("tocsin-training");
      try {
        if (arguments.contains("commands")) {
          CommandTraining.run(folder);
        } else {
          new Training(folder, !arguments.contains("alerts")).serve();
        }
      } finally {
        delete(folder);
      }
      return 0;
    } catch (IOException | StartException e) {
      System.err.println("tocsin: training failed: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      return 1;
    }
  }

  private void serve() throws IOException, StartException, InterruptedException {
    try (var traffic = new TrainingTraffic(hasRules);
        var lifecycle = new Lifecycle()) {
      String first = open("first", lifecycle, List.of());
      List<String> peer = List.of("--cluster.peer=" + traffic.clusterAddress(first));
      try (var running = new Lifecycle()) {
        List<String> members = List.of(first, open("second", running, peer));
        Files.writeString(config, TrainingTraffic.routes(first));
        traffic.send(members);
      }
      // A member that restarts reads its data, and catches up with its peers.
      try (var restarted = new Lifecycle()) {
        traffic.awaitStart(open("second", restarted, peer));
      }
      // In the image, subcommands use this cache too.
      if (hasRules && Cli.runSilently("alert", "query", "x", "--alertmanager.url=" + first) != 0) {
        throw new IOException("`alert query` failed");
      }
    }
  }

  /// Starts a member, and returns its URL.
  private String open(String name, Lifecycle lifecycle, List<String> moreFlags)
      throws StartException, InterruptedException {
    var flags =
        new ArrayList<>(
            List.of(
                "--config.file=" + config,
                "--rules=" + rules,
                "--storage.path=" + folder.resolve(name),
                "--web.listen-address=127.0.0.1:0",
                "--cluster.listen-address=127.0.0.1:0",
                "--cluster.settle-timeout=0s"));
    flags.addAll(moreFlags);
    Request request = CommandLineReader.read(flags.toArray(String[]::new));
    if (!(request instanceof Request.Serve(var options))) {
      throw new IllegalStateException("the training's flags were not accepted: " + request);
    }
    return "http://127.0.0.1:" + Assembly.open(options, lifecycle).addresses().getFirst().getPort();
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
