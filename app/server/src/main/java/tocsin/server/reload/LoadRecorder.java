package tocsin.server.reload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import tocsin.config.rules.RuleFiles;
import tocsin.files.TextFiles;
import tocsin.history.DiskHistory;
import tocsin.reason.Reason;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.LoadFailures;
import tocsin.server.explain.LoadFailures.Failure;
import tocsin.server.explain.LoadFailures.MissingRule;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.rulenames.RuleName;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Records failed reloads and quarantined rule files in the history, for explanations.
public final class LoadRecorder {

  private static final int MAX_ERRORS = 3;

  private final ConfigReader reader;
  private final ActiveConfiguration config;
  private final DiskHistory history;
  private final String self;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean hasRecorded;
  private boolean failing;

  /// @param self the name of this member
  public LoadRecorder(
      ConfigReader reader, ActiveConfiguration config, DiskHistory history, String self) {
    this.reader = reader;
    this.self = self;
    this.config = config;
    this.history = history;
  }

  /// Records the first load. Failures from before the restart end here, and finding them has to
  /// wait for the history's index.
  void started() {
    loaded();
    history.whenIndexed(() -> {
      boolean stood = LoadFailures.standFor(history.store(), self);
      lock.lock();
      try {
        if (stood && !hasRecorded) {
          write(List.of());
        }
      } finally {
        lock.unlock();
      }
    });
  }

  void loaded() {
    record(quarantined());
  }

  void failed(List<Problem> errors) {
    Set<Path> files = RuleFiles.find(reader.ruleGlobs(), new Problems());
    var failures = new ArrayList<>(quarantined());
    failures.addFirst(
        new Failure(
            Reason.RELOAD_FAILED,
            "the last reload failed, so the previous configuration is in force: "
                + errors(errors, files),
            missing(files)));
    record(failures);
  }

  private List<Failure> quarantined() {
    return reader.quarantined().stream()
        .map(each -> {
          Set<Path> file = Set.of(Path.of(each.file()));
          return new Failure(
              Reason.FILE_QUARANTINED,
              "%s is quarantined, so %s: %s"
                  .formatted(each.file(), each.inForce().text(), errors(each.errors(), file)),
              missing(file));
        })
        .toList();
  }

  /// Viewers may read rules, but an error in another file could quote what they may not.
  static String errors(List<Problem> errors, Set<Path> ruleFiles) {
    Set<String> readable = ruleFiles.stream().map(Path::toString).collect(Collectors.toSet());
    return errors.stream()
        .map(each ->
            readable.contains(each.file())
                ? each.toString().lines().findFirst().orElseThrow()
                : (each.file().isEmpty() ? "the configuration" : each.place()) + " (see the log)")
        .distinct()
        .limit(MAX_ERRORS)
        .collect(Collectors.joining("; "));
  }

  private List<MissingRule> missing(Set<Path> files) {
    Set<String> loaded =
        config.current().rules().stream()
            .flatMap(group -> group.rules().stream())
            .map(RuleSpec::name)
            .collect(Collectors.toSet());
    return files.stream()
        .flatMap(file ->
            RuleName.in(text(file))
                .map(rule -> new MissingRule(rule.name(), rule.isAlert(), file.toString())))
        .filter(rule -> !loaded.contains(rule.name()))
        .distinct()
        .toList();
  }

  private static String text(Path file) {
    try {
      return TextFiles.read(file);
    } catch (IOException _) {
      return ""; // the failure itself reports that
    }
  }

  private void record(List<Failure> failures) {
    lock.lock();
    try {
      if (failing || !failures.isEmpty()) {
        write(failures);
      }
    } finally {
      lock.unlock();
    }
  }

  private void write(List<Failure> failures) {
    hasRecorded = true;
    failing = !failures.isEmpty();
    LoadFailures.events(Instant.now(), history.store().host(self), failures).forEach(history::add);
  }
}
