package tocsin.server.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.net.FreePort;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.Signals;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.log.Logging;
import tocsin.server.member.environment.StartException;
import tocsin.server.wiring.Assembly;

/// `tocsin demo`: runs the examples in `config/examples` in a temporary directory, on one member or
/// on three.
public final class Demo {
  /// The port in the example files.
  private static final int DEFAULT_PORT = 9093;

  private static final String LOOPBACK = "127.0.0.1:";
  private static final String CLUSTER = "--cluster";
  private static final String TEAMS = "--teams";
  private static final int CLUSTER_SIZE = 3;
  private static final String LISTEN = "--web.listen-address";
  private static final Pattern GIVEN_LOOPBACK_PORT =
      Pattern.compile(
          LISTEN + "[= ](?:|127\\.0\\.0\\.1|localhost|0\\.0\\.0\\.0|\\[::]):([1-9]\\d{0,4})\\b");
  private static final Pattern PER_MEMBER_FLAG =
      Pattern.compile(
          "--(storage\\.path|(web|cluster)\\.listen-address|cluster\\.peer-name)(=.*)?");
  private static final String USAGE =
      """
      usage: tocsin demo [--cluster] [--teams] [server flags]

      Starts one member that monitors a simulated fleet.
        --cluster  Start three members instead.
        --teams    Let two teams share the fleet, each with its own rules and routes.

      """;

  private final PrintStream out;
  private final Path folder;
  private final boolean cluster;
  private final boolean teams;
  private final List<String> flags;
  private final List<Integer> webPorts;
  private final List<Integer> meshPorts;

  private Demo(PrintStream out, Path folder, List<String> arguments) {
    this.out = out;
    this.folder = folder;
    cluster = arguments.contains(CLUSTER);
    teams = arguments.contains(TEAMS);
    flags =
        arguments.stream().filter(each -> !each.equals(CLUSTER) && !each.equals(TEAMS)).toList();
    List<Integer> ports =
        Stream.iterate(firstPort(), _ -> FreePort.find())
            .distinct()
            .limit(2L * CLUSTER_SIZE)
            .toList();
    webPorts = ports.subList(0, cluster ? CLUSTER_SIZE : 1);
    meshPorts = ports.subList(CLUSTER_SIZE, ports.size());
  }

  /// Runs until the process is stopped, and returns the exit status.
  ///
  /// @param arguments `--cluster`, `--teams`, and flags that are passed to every member
  public static int run(PrintStream out, String... arguments) {
    Logging.configure(LogLevel.WARN, LogFormat.LOGFMT);
    try {
      Path folder = Files.createTempDirectory("tocsin-demo-");
      try {
        return new Demo(out, folder, List.of(arguments)).start();
      } finally {
        delete(folder);
      }
    } catch (IOException | StartException e) {
      System.err.println("tocsin: cannot start the demo: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private int start() throws IOException, StartException, InterruptedException {
    for (String flag : flags) {
      if (cluster && PER_MEMBER_FLAG.matcher(flag).matches()) {
        throw new StartException("three members cannot share " + flag);
      }
    }
    copyExample();
    var members = new ArrayList<Options>();
    for (int member = 0; member < webPorts.size(); member++) {
      switch (CommandLineReader.read(commandLine(member))) {
        case Request.Help help -> {
          out.print(USAGE + help.text());
          return 0;
        }
        case Request.Print(String text) -> {
          out.print(text);
          return 0;
        }
        case Request.Refuse(String text) -> {
          System.err.println(text);
          return 1;
        }
        case Request.Serve(Options options) -> members.add(options);
      }
    }
    if (members.getFirst().web().configFile().isPresent()) {
      throw new StartException("it does not support --web.config.file; use tocsin server");
    }
    serve(members);
    return 0;
  }

  private String[] commandLine(int member) {
    var line = new ArrayList<String>();
    line.add("--config.file=" + folder.resolve("alertmanager.yml"));
    line.add("--tocsin.config=" + folder.resolve("tocsin.yml"));
    line.add("--storage.path=" + folder.resolve("data-" + member));
    if (givenLoopbackPort().isEmpty()) {
      line.add(LISTEN + "=" + LOOPBACK + webPorts.get(member));
    }
    line.add("--cluster.listen-address=" + (cluster ? LOOPBACK + meshPorts.get(member) : ""));
    if (!isGiven("--web.external-url")) {
      line.add("--web.external-url=" + url(member));
    }
    if (!isGiven("--log.level")) {
      line.add("--log.level=warn");
    }
    if (!isGiven("--web.enable-config-api") && !isGiven("--no-web.enable-config-api")) {
      line.add("--web.enable-config-api");
    }
    if (cluster) {
      line.add("--cluster.peer-name=demo-" + (member + 1));
      meshPorts.subList(0, member).forEach(port -> line.add("--cluster.peer=" + LOOPBACK + port));
    }
    line.addAll(flags);
    return line.toArray(String[]::new);
  }

  private boolean isGiven(String name) {
    return flags.stream().anyMatch(flag -> flag.startsWith(name));
  }

  private void serve(List<Options> members) throws StartException, InterruptedException {
    var log = members.getFirst().log();
    Logging.configure(log.level(), log.format());
    Signals signals = Signals.listen();
    try (var lifecycle = new Lifecycle()) {
      for (Options member : members) {
        Assembly.open(member, lifecycle.opened("member", new Lifecycle()));
      }
      introduce();
      var client = lifecycle.opened("demo client", new DemoClient(url(0), out));
      client.repeat(Duration.ofMillis(500), new Narrator(client)::report);
      client.repeat(Fleet.INTERVAL, new Fleet(client, Instant.now(), teams)::writeSamples);
      if (!teams) {
        client.repeat(Duration.ofSeconds(1), new Responders(client)::respond);
      }
      while (signals.take() != Signals.Request.STOP) {
        out.println("tocsin demo: the demo does not reload; press Ctrl-C to stop it");
      }
      // The first member is also the receiver, so notifications in flight will now fail.
      Logging.configure(LogLevel.ERROR, log.format());
    }
    out.println("tocsin demo: stopped");
  }

  private void introduce() {
    out.println("tocsin demo: " + scenario());
    for (int member = 0; member < webPorts.size(); member++) {
      out.println("  console        " + url(member) + "/");
    }
    out.println("  notifications  " + url(0) + "/receivers");
    out.println("  Slack and mail " + url(0) + "/receiver?name=slack-and-mail");
    if (teams) {
      out.println("  teams          " + url(0) + "/teams");
    } else {
      out.println("  other chats    " + url(0) + "/receiver?name=other-chats");
      out.println(
          "  then try       tocsin explain DiskFull"
              + (webPorts.getFirst() == DEFAULT_PORT ? "" : " --alertmanager.url=" + url(0)));
    }
    out.println("  manual         " + url(0) + "/manual/");
    out.println("  configuration  " + example());
    out.println("Press Ctrl-C to stop the demo and delete its data.\n");
  }

  private String scenario() {
    if (teams) {
      return "the teams shop and data monitor their parts of a simulated fleet. Alerts will"
          + " fire in about 20 seconds; pick a team in the console to see only its"
          + " own.";
    }
    return (cluster ? "three members monitor" : "one member monitors")
        + " a simulated fleet. Alerts will fire in about 20 seconds.";
  }

  private String url(int member) {
    return "http://" + LOOPBACK + webPorts.get(member);
  }

  /// The demo is its own sender and receiver, on loopback. It needs no further port for that if one
  /// of the user's addresses will do.
  private Optional<Integer> givenLoopbackPort() {
    return GIVEN_LOOPBACK_PORT
        .matcher(String.join(" ", flags))
        .results()
        .map(found -> Integer.valueOf(found.group(1)))
        .findFirst();
  }

  private int firstPort() {
    if (isGiven(LISTEN)) {
      return givenLoopbackPort().orElseGet(FreePort::find);
    }
    try (var socket = new ServerSocket(DEFAULT_PORT, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException _) {
      return FreePort.find();
    }
  }

  private Path example() {
    return Path.of(
        System.getProperty("tocsin.home", "."),
        "config",
        "examples",
        teams ? "demo-teams" : "demo");
  }

  private void copyExample() throws IOException {
    if (!Files.isDirectory(example())) {
      throw new IOException(example().toAbsolutePath() + " is missing; run ./tocsin demo");
    }
    try (Stream<Path> files = Files.list(example())) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yml")).toList()) {
        Files.writeString(
            folder.resolve(file.getFileName()),
            Files.readString(file)
                .replace(LOOPBACK + DEFAULT_PORT, LOOPBACK + webPorts.getFirst()));
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }
}
