package tocsin.jepsen.overload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.jepsen.check.Verdict;

/// `./tocsin jepsen overload`.
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Flood a cluster with series, queries, rules and alerts, and check that it keeps"
            + " paging.")
public final class OverloadCommand implements Callable<Integer> {
  @Option(names = "--members", description = "Number of members.")
  int members = 3;

  @Option(
      names = "--memory",
      description =
          "Resident MiB allowed for each member. Half of it is heap, as in the container"
              + " image.")
  int memory = 512;

  @Option(names = "--factor", description = "Size of each flood, as a multiple of capacity.")
  int factor = 10;

  @Option(names = "--padding", description = "Additional characters in each series and alert.")
  int padding = 200;

  @Option(names = "--out", description = "Directory for logs.")
  Path out = Path.of("jepsen-report");

  @Override
  public Integer call() throws IOException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(out), "overload-").toAbsolutePath();
    Verdict verdict =
        new OverloadRun(folder, members, memory, factor, padding, Duration.ofSeconds(5)).run();
    verdict.findings().forEach(System.out::println);
    System.out.println(verdict.result() + " " + verdict.measures() + "; logs are in " + folder);
    return verdict.result() == Verdict.Result.VALID ? 0 : 1;
  }
}
