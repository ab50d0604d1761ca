package tocsin.server.reload;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import tocsin.files.FileSnapshot;
import tocsin.reason.Reason;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.explain.Cause;
import tocsin.server.explain.FileDifference;
import tocsin.server.flags.Options;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.rulenames.RuleName;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamDocument;

/// Keeps the files as this member last read them, and compares them with the disk. Thread-safe.
public final class LoadedFiles {
  private static final int MAX_DIFFERENCES = 2_000;

  private final ConfigReader reader;
  private final ActiveConfiguration config;
  private final Path mainFile;
  private final Path copies;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile FileSnapshot inForce = new FileSnapshot();
  private volatile FileSnapshot lastRead = new FileSnapshot();
  private Optional<Result> last = Optional.empty();

  /// @param version of the files that were compared
  private record Result(FileSnapshot read, String version, List<FileDifference> differences) {}

  public LoadedFiles(Options options, ConfigReader reader, ActiveConfiguration config) {
    this.reader = reader;
    this.config = config;
    this.mainFile = options.tocsinConfig().orElse(options.configFile());
    this.copies = options.storage().path().resolve("rule-files").toAbsolutePath();
  }

  void loaded(FileSnapshot files) {
    inForce = overlay(new FileSnapshot(), files);
    lastRead = inForce;
  }

  /// What a failed reload has read does not wait for a reload. Its error is reported instead.
  void refused(FileSnapshot files) {
    lastRead = overlay(inForce, files);
  }

  private FileSnapshot overlay(FileSnapshot older, FileSnapshot newer) {
    var both = new FileSnapshot();
    for (FileSnapshot each : List.of(older, newer)) {
      both.contents().putAll(each.contents());
      both.matches().putAll(each.matches());
    }
    both.contents().keySet().removeIf(name -> Path.of(name).startsWith(copies));
    return both;
  }

  /// Reads files only if one of them has changed since the last call.
  List<FileDifference> differences() {
    lock.lock();
    try {
      FileSnapshot read = lastRead;
      if (read.contents().isEmpty()) {
        return List.of();
      }
      var comparison = new FileComparison(read, reader.ruleGlobs(), config.scopes(), mainFile);
      String version = comparison.version();
      last =
          last.filter(known -> known.read().equals(read) && known.version().equals(version))
              .or(() ->
                  Optional.of(
                      new Result(
                          read,
                          version,
                          comparison.differences().limit(MAX_DIFFERENCES).toList())));
      return Stream.concat(
              paused().limit(MAX_DIFFERENCES), last.orElseThrow().differences().stream())
          .toList();
    } finally {
      lock.unlock();
    }
  }

  private Stream<FileDifference> paused() {
    return config.current().rules().stream()
        .filter(group -> group.extensions().paused())
        .flatMap(group ->
            names(group)
                .map(rule ->
                    new FileDifference(
                        group.file(),
                        group.scope(),
                        Optional.of(rule),
                        new Cause(
                            Reason.RULE_PAUSED,
                            "the rule %s is in the group %s, which has paused: true"
                                .formatted(rule.name(), group.name())))));
  }

  /// A paused group is loaded without its rules, so only its text has their names.
  private Stream<RuleName> names(RuleGroupSpec paused) {
    Optional<TeamDocument> document =
        config.teams().inForce().documents().stream()
            .filter(each -> each.groups().contains(paused))
            .map(CompiledDocument::document)
            .findFirst();
    if (document.filter(each -> each.kind() == TeamDocument.Kind.RULE_GROUP).isPresent()) {
      return RuleName.in(document.get().text());
    }
    String text =
        document
            .map(TeamDocument::text)
            .orElseGet(() -> FileComparison.textIn(inForce, Path.of(paused.file())));
    return FileComparison.groups(text).stream()
        .filter(each -> each.name().equals(paused.name()))
        .flatMap(each -> each.rules().stream())
        .map(RuleName::of);
  }
}
