package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.jepsen.check.Verdict;

/// `./tocsin jepsen oracle`.
@Command(
    name = "oracle",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Compare a cluster's notifications and rule results with those of a Prometheus that"
            + " has the same samples.")
public final class OracleCommand implements Callable<Integer> {
  @Option(
      names = "--minutes",
      description = "How long to compare, or longer if the faults need it.")
  int minutes = 30;

  @Option(names = "--interval", description = "Seconds between scrapes and between evaluations.")
  int interval = 15;

  @Option(names = "--slack", description = "Seconds that a notification may take beyond settle.")
  int slack = 1;

  @Option(names = "--seed", description = "Seed of the faults and the workloads.")
  long seed = 1;

  @Option(names = "--faults", split = ",", description = "Faults to inject.")
  List<SampleFault> faults = new ArrayList<>(List.of(SampleFault.values()));

  @Option(names = "--no-faults", description = "Inject no fault.")
  boolean noFaults;

  @Option(names = "--series", description = "Additional series of each target.")
  int series = 2500;

  @Option(names = "--member-flag", description = "A flag for the members. May be repeated.")
  List<String> flags = new ArrayList<>();

  @Option(names = "--out", description = "Directory for logs and the evidence.")
  Path out = Path.of("jepsen-report");

  @Override
  public Integer call() throws IOException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(out), "oracle-").toAbsolutePath();
    System.out.println("Logs and evidence will be in " + folder);
    Verdict verdict =
        new OracleRun(
                folder,
                seed,
                Timing.of(Duration.ofSeconds(interval), Duration.ofSeconds(slack)),
                Duration.ofMinutes(minutes),
                noFaults ? List.of() : faults,
                series,
                flags)
            .run();
    verdict.findings().forEach(System.out::println);
    verdict.measures().forEach((name, value) -> System.out.println(name + ": " + value));
    System.out.println(verdict.result());
    return verdict.result() == Verdict.Result.VALID ? 0 : 1;
  }
}
