package tocsin.jepsen.oracle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import tocsin.jepsen.check.Verdict;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// `./tocsin jepsen oracle`.
@Command(
        name = "oracle",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description =
                "Compare a cluster's alerts under faults with those of an undisturbed Prometheus.")
public final class OracleCommand implements Callable<Integer> {
    @Option(names = "--minutes", description = "How long to inject faults.")
    int minutes = 3;

    @Option(names = "--seed", description = "Seed of the faults and the scraped values.")
    long seed = 1;

    @Option(names = "--faults", split = ",", description = "Faults to inject.")
    List<SampleFault> faults = new ArrayList<>(List.of(SampleFault.values()));

    @Option(names = "--series", description = "Additional series to scrape every second.")
    int series = 1000;

    @Option(names = "--member-flag", description = "A flag for the members. May be repeated.")
    List<String> flags = new ArrayList<>();

    @Option(names = "--out", description = "Directory for logs and the history.")
    Path out = Path.of("jepsen-report");

    @Override
    public Integer call() throws IOException {
        Path folder =
                Files.createTempDirectory(Files.createDirectories(out), "oracle-").toAbsolutePath();
        Verdict verdict =
                new OracleRun(folder, seed, Duration.ofMinutes(minutes), faults, series, flags)
                        .run();
        verdict.findings().forEach(System.out::println);
        System.out.println(verdict.result() + " " + verdict.measures() + "; logs are in " + folder);
        return verdict.result() == Verdict.Result.VALID ? 0 : 1;
    }
}
