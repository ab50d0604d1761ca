package tocsin.config.prometheus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.files.Globs;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Checks a `prometheus.yml` as Prometheus 3.14 does, for `tocsin check config`. Only rule files
/// and scrape intervals are returned.
///
/// Service discovery settings are checked for `static`, `file`, `dns`, `http` and `kubernetes`.
/// Other mechanisms are only recognized by name.
public final class PrometheusFile {
  private final FileContext context;

  private PrometheusFile(FileContext context) {
    this.context = context;
  }

  /// How far a check goes.
  public enum Depth {
    /// Only the file itself.
    SYNTAX,
    /// Also the files that it references.
    FILES
  }

  /// What the file is for.
  public enum Mode {
    /// A server that evaluates rules.
    SERVER,
    /// An agent, which only scrapes and forwards samples.
    AGENT
  }

  /// The result of a check.
  ///
  /// @param ruleFiles the matching files, with duplicates; empty for [Depth#SYNTAX]
  /// @param warnings likely mistakes
  public record Read(List<Path> ruleFiles, List<Job> jobs, List<String> warnings) {
    /// Copies the lists.
    public Read {
      ruleFiles = List.copyOf(ruleFiles);
      jobs = List.copyOf(jobs);
      warnings = List.copyOf(warnings);
    }
  }

  /// One scrape configuration.
  public record Job(String name, Duration interval) {}

  /// Checks the file, and adds any problems.
  ///
  /// @param file the name for messages, and the base of relative paths
  public static Read read(Path file, String text, Depth depth, Mode mode, Problems problems) {
    Path folder = file.getParent() == null ? Path.of("") : file.getParent();
    var context = new FileContext(folder, depth, new ArrayList<>());
    return YamlReader.read(file.toString(), text, problems)
        .map(top -> new PrometheusFile(context).read(Fields.of(top, problems), mode))
        .orElse(new Read(List.of(), List.of(), List.of()));
  }

  private Read read(Fields top, Mode mode) {
    GlobalSection global = GlobalSection.read(top);
    if (mode == Mode.AGENT) {
      List.of("alerting", "rule_files", "remote_read").stream()
          .filter(key -> top.node(key).isPresent())
          .forEach(key -> top.problem(key, "is not allowed in agent mode"));
    }
    List<Path> ruleFiles = ruleFiles(top);
    List<Job> jobs = new JobsReader(context, global).read(top);
    AlertingSection.check(top, context);
    RemoteSections.check(top, context);
    OtherSections.check(top);
    top.done("prometheus.yml");
    return new Read(ruleFiles, jobs, context.warnings());
  }

  /// A path without a wildcard must exist.
  private List<Path> ruleFiles(Fields top) {
    var files = new ArrayList<Path>();
    for (YamlNode item : top.items("rule_files")) {
      if (!(item instanceof YamlNode.Scalar scalar)) {
        top.problems().add(item, "expected a path, found " + item.kind());
      } else if (!FileContext.isGlob(scalar.text())) {
        top.problems().add(item, "invalid rule file path \"" + scalar.text() + "\"");
      } else if (context.looksAtFiles()) {
        files.addAll(named(scalar, top.problems()));
      }
    }
    return files;
  }

  private List<Path> named(YamlNode.Scalar glob, Problems problems) {
    try {
      List<Path> found = Globs.matching(context.resolve(glob.text()).toString(), Path.of(""));
      if (found.isEmpty() && !glob.text().contains("*")) {
        String path = context.resolve(glob.text()).toString();
        problems.add(glob, "\"" + path + "\" does not point to an existing file");
      }
      return found;
    } catch (IOException e) {
      problems.add(glob, String.valueOf(e.getMessage()));
      return List.of();
    }
  }
}
