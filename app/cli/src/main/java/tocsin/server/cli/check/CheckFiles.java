package tocsin.server.cli.check;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.FileSet;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.FindingFormat;
import tocsin.server.cli.command.Globals;
import tocsin.text.LogText;

/// `check files`, which is what `check PATH...` means.
@Command(
    name = "files",
    description = "Check files and folders of any kind together. The word files can be left out.")
public final class CheckFiles implements Callable<Integer> {
  /// Lines and indices, which an edit elsewhere in a file moves.
  private static final Pattern POSITION = Pattern.compile("\\S+:\\d+|\\[\\d+]|line \\d+");

  private final Globals globals;

  @Option(names = "--format", description = "text, json or github (default: text).")
  Optional<String> format = Optional.empty();

  @Option(
      names = "--fail-on",
      defaultValue = "error",
      description = "The lowest level that gives status 1: error, warning or advisory.")
  String failOn = "error";

  @Option(
      names = "--base",
      paramLabel = "FOLDER",
      description = "A copy of this folder before the change. Its findings are left out.")
  Optional<Path> base = Optional.empty();

  @Option(
      names = "--exclude",
      paramLabel = "GLOB",
      description = "Leave out the files and folders whose paths end like this; repeatable.")
  List<String> excluded = List.of();

  @Option(
      names = "--url",
      description =
          "Also try the rules on the series of this Tocsin or Prometheus server (default: with"
              + " --alertmanager.url, those that the member's rules read).")
  Optional<String> url = Optional.empty();

  @Spec @Nullable CommandSpec spec;

  @Parameters(
      arity = "0..*",
      paramLabel = "PATH",
      description = "Files and folders (default: this folder).")
  List<Path> paths = List.of();

  public CheckFiles(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    FindingFormat form =
        choice(
            "--format",
            format.orElse(globals.wantsJson() ? "json" : "text"),
            FindingFormat.values());
    Level fatal = choice("--fail-on", failOn, Level.values());
    Path here = Path.of("").toAbsolutePath();
    List<Path> given = paths.isEmpty() ? List.of(Path.of(".")) : paths;
    Optional<ApiServer> live = liveData();
    JointCheck.Result result = JointCheck.of(globals, new FileSet(given, excluded), live);
    if (result.checked() == 0 && result.findings().isEmpty()) {
      throw new CommandException("found no configuration or rule file in " + given);
    }
    var findings = new ArrayList<>(relativeTo(here, result.findings()));
    var notes = new ArrayList<>(result.notes());
    base.ifPresent(folder -> {
      Multiset<String> known = knownIn(folder, here, given, live);
      findings.removeIf(each -> known.remove(identity(each)));
      notes.removeIf(each -> known.remove(withoutPositions(each)));
    });
    globals.streams().out().print(form.render(findings));
    notes.forEach(note -> globals.streams().err().print(LogText.oneLine(note) + "\n"));
    result.skipped().stream()
        .filter(paths::contains)
        .forEach(file ->
            globals
                .streams()
                .err()
                .print("Skipped " + file + ", which is of no kind that this command checks.\n"));
    globals.streams().err().print(summary(result, findings));
    return findings.stream().anyMatch(each -> each.level().compareTo(fatal) <= 0) ? 1 : 0;
  }

  /// A member without rules has left them to its Prometheus. That server gets no login of the
  /// member.
  private Optional<ApiServer> liveData() {
    if (url.isPresent() || !Globals.isNamedIn(spec)) {
      return url.map(globals::server);
    }
    ApiServer member = globals.server();
    String prometheus =
        member
            .get("/api/v1/status/flags")
            .asPrometheus()
            .json()
            .at("/data/prometheus.url")
            .asText();
    if (prometheus.isEmpty()
        || !member
            .get("/api/v1/rules?group_limit=1")
            .asPrometheus()
            .data()
            .path("groups")
            .isEmpty()) {
      return Optional.of(member);
    }
    ApiServer server = globals.serverWithoutLogin(prometheus.split(",", 2)[0]);
    server.adviseIfUnreachable(
        "; it is the member's --prometheus.url, so give its address as --url");
    return Optional.of(server);
  }

  private Multiset<String> knownIn(
      Path folder, Path here, List<Path> given, Optional<ApiServer> live) {
    if (!Files.isDirectory(folder)) {
      throw new CommandException(
          "--base: "
              + folder
              + " is no folder; create one with: git archive REVISION | tar -x -C FOLDER");
    }
    Path root = folder.toAbsolutePath().normalize();
    List<Path> before =
        given.stream()
            .map(path -> root.resolve(here.relativize(path.toAbsolutePath().normalize())))
            .filter(Files::exists)
            .toList();
    JointCheck.Result result = JointCheck.of(globals, new FileSet(before, excluded), live);
    return Stream.concat(
            relativeTo(root, result.findings()).stream().map(CheckFiles::identity),
            result.notes().stream().map(CheckFiles::withoutPositions))
        .map(each -> each.replace(root + "/", ""))
        .collect(Collectors.toCollection(HashMultiset::create));
  }

  private static String identity(Finding finding) {
    return String.join("\n", finding.file(), finding.code(), withoutPositions(finding.message()));
  }

  private static String withoutPositions(String message) {
    return POSITION.matcher(message.replace(Path.of("").toAbsolutePath() + "/", "")).replaceAll("");
  }

  /// Sorted, and each once, whichever path has led to its file.
  private static List<Finding> relativeTo(Path root, List<Finding> findings) {
    return findings.stream()
        .map(each -> {
          Path file = Path.of(each.file()).toAbsolutePath().normalize();
          return file.startsWith(root) ? each.in(root.relativize(file).toString()) : each;
        })
        .distinct()
        .sorted(Comparator.comparing(Finding::file).thenComparingInt(Finding::line))
        .toList();
  }

  private String summary(JointCheck.Result result, List<Finding> findings) {
    String counts =
        Stream.of(Level.values())
            .map(level ->
                level.word()
                    + ": "
                    + findings.stream().filter(each -> each.level() == level).count())
            .collect(Collectors.joining(", "));
    return "Files checked: %d, skipped: %d. %s: %s.\n"
        .formatted(
            result.checked(),
            result.skipped().size(),
            base.isEmpty() ? "Findings" : "New findings",
            counts);
  }

  private static <T extends Enum<T>> T choice(String flag, String text, T[] values) {
    return Stream.of(values)
        .filter(each -> each.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "%s: expected one of %s, got %s"
                    .formatted(flag, List.of(values).toString().toLowerCase(Locale.ROOT), text)));
  }
}
