package tocsin.jepsen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.history.History;
import tocsin.jepsen.oracle.OracleCommand;
import tocsin.jepsen.overload.OverloadCommand;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Namespaces;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Volume;
import tocsin.jepsen.process.WallClock;
import tocsin.jepsen.report.Report;

/// `./tocsin jepsen`: injects faults into a real cluster and checks the resulting history.
@Command(
    name = "jepsen",
    mixinStandardHelpOptions = true,
    subcommands = {OracleCommand.class, OverloadCommand.class},
    description =
        "Inject seeded faults into a real cluster, check the history and write" + " a report.")
public final class Main implements Callable<Integer> {
  @Option(
      names = "--minutes",
      defaultValue = "2",
      description = "Duration of the faults in each run.")
  private int minutes;

  @Option(
      names = "--runs",
      defaultValue = "1",
      description = "Number of runs, with consecutive seeds.")
  private int runs;

  @Option(names = "--seed", description = "First seed (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Option(names = "--members", defaultValue = "3", description = "Number of members.")
  private int members;

  @Option(
      names = "--faults",
      split = ",",
      description = "Faults to inject (default: all that this machine supports).")
  private List<String> faults = new ArrayList<>();

  @Option(names = "--combined", description = "Inject some faults in pairs.")
  private boolean combined;

  @Option(names = "--product", defaultValue = "tocsin", description = "tocsin or alertmanager")
  private String product;

  @Option(
      names = "--upgrade-from",
      paramLabel = "LAUNCHER",
      description =
          "Launcher of an earlier version. Members start with it, and"
              + " rolling-upgrade switches versions.")
  private Optional<Path> earlier = Optional.empty();

  @Option(names = "--out", defaultValue = "jepsen-report", description = "Directory for reports.")
  private Path out;

  @Option(
      names = "--judge",
      split = ",",
      description = "Check the histories in these directories again, without a new run.")
  private List<Path> judged = new ArrayList<>();

  private Main() {
    this.product = "tocsin";
    this.out = Path.of("jepsen-report");
  }

  /// Exits with 0 if all verdicts are valid, 1 if one is not, and 2 if nothing could run.
  public static void main(String[] words) {
    System.exit(new CommandLine(new Main()).execute(words));
  }

  @Override
  public Integer call() throws Exception {
    if (!judged.isEmpty()) {
      boolean stands = true;
      for (Path folder : judged) {
        print(folder.toString());
        History history = History.read(folder.resolve("history.jsonl"));
        stands &= report(folder, history, Run.verdicts(history, product()));
      }
      return stands ? 0 : 1;
    }
    return breakThings();
  }

  /// Prints the verdicts, writes the report, and returns whether all are valid.
  private boolean report(Path folder, History history, List<Verdict> verdicts) {
    print("  " + product().name() + " with " + Report.settings(history));
    verdicts.forEach(verdict -> print("  " + line(verdict)));
    Report.write(folder.resolve("report.html"), product().name(), history, verdicts);
    return verdicts.stream().allMatch(verdict -> verdict.result() == Verdict.Result.VALID);
  }

  private int breakThings() throws Exception {
    Optional<String> impossible = Namespaces.impossible();
    List<Fault> chosen = chosen(possible(impossible));
    if (chosen.isEmpty()) {
      print("there is nothing to run");
      return 2;
    }
    long first = seed.orElseGet(() -> new Random().nextLong(1_000_000));
    boolean valid = true;
    for (int i = 0; i < runs; i++) {
      var settings =
          new Run.Settings(product(), first + i, Duration.ofMinutes(minutes), chosen, combined);
      Path folder = folder(product + "-" + settings.seed());
      print("run " + (i + 1) + " of " + runs + ": seed " + settings.seed() + ", " + chosen);
      Run.Result result = run(settings, folder, impossible.isEmpty());
      valid &= report(folder, result.history(), result.verdicts());
    }
    print("reports are in " + out.toAbsolutePath());
    return valid ? 0 : 1;
  }

  /// A new directory, so that members find no data of an earlier run.
  private Path folder(String name) throws IOException {
    Path folder = out.resolve(name);
    for (int again = 2; Files.exists(folder); again++) {
      folder = out.resolve(name + "-" + again);
    }
    return Files.createDirectories(folder);
  }

  private Run.Result run(Run.Settings settings, Path folder, boolean namespaces) {
    var run = new Run(settings, folder.toAbsolutePath());
    int hosts = members + settings.spares();
    if (!namespaces) {
      return run.on(Site.loopback(hosts));
    }
    try (var net = new Namespaces(hosts);
        var _ = new Cleanup(net::close)) {
      return run.on(net.site());
    }
  }

  private Product product() {
    return switch (product) {
      case "tocsin" -> {
        var here = new Product.Tocsin(List.of());
        yield earlier
            .<Product>map(from ->
                new Product.Upgraded(new Product.Launched(from.toAbsolutePath(), List.of()), here))
            .orElse(here);
      }
      case "alertmanager" ->
          new Product.Alertmanager(
              Commands.find("prometheus-alertmanager")
                  .orElseThrow(() ->
                      new IllegalArgumentException("prometheus-alertmanager is not installed")));
      default -> throw new IllegalArgumentException("no such product: " + product);
    };
  }

  /// Finds the faults that this machine supports, and reports the others.
  private Set<Fault.Need> possible(Optional<String> noNetwork) {
    var possible = EnumSet.of(Fault.Need.NOTHING);
    if (!product().needsAlertsEverywhere()) {
      possible.add(Fault.Need.STORAGE);
    }
    if (product().other().isPresent()) {
      possible.add(Fault.Need.OTHER_VERSION);
    }
    Optional<String> noClock = WallClock.impossible();
    if (noClock.isPresent()) {
      print("skipping clock faults: " + noClock.get());
    } else {
      possible.add(Fault.Need.CLOCK);
    }
    if (noNetwork.isPresent()) {
      print("skipping network faults: " + noNetwork.get());
    } else {
      possible.add(Fault.Need.NETWORK);
      if (Commands.find("iptables").isPresent()) {
        possible.add(Fault.Need.PACKET_FILTER);
      } else {
        print("skipping loss and delay: iptables is not installed");
      }
    }
    Optional<String> noDisk = Volume.impossible();
    if (noDisk.isPresent()) {
      print("skipping disk faults: " + noDisk.get());
    } else {
      possible.add(Fault.Need.DISK);
    }
    return possible;
  }

  private List<Fault> chosen(Set<Fault.Need> possible) {
    List<Fault> wanted =
        faults.isEmpty()
            ? Arrays.asList(Fault.values())
            : faults.stream()
                .map(word ->
                    Fault.of(word)
                        .orElseThrow(() -> new IllegalArgumentException("no such fault: " + word)))
                .toList();
    return wanted.stream().filter(fault -> possible.contains(fault.need())).toList();
  }

  private static String line(Verdict verdict) {
    return verdict.checker()
        + ": "
        + verdict.result()
        + " "
        + verdict.measures()
        + " "
        + verdict.findings();
  }

  private static void print(String text) {
    System.out.println(text);
  }
}
