package tocsin.yaml;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Collects the problems of configuration files, so that they are reported together.
public final class Problems {
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> warnings = new ArrayList<>();
  private final List<Problem> tolerated = new ArrayList<>();
  private final List<Problem> recovered = new ArrayList<>();
  private final List<Problem> advisories = new ArrayList<>();

  private final Lookups lookups;

  public Problems() {
    this(Lookups.IGNORED);
  }

  /// Problems of a file whose reading is observed.
  public Problems(Lookups lookups) {
    this.lookups = lookups;
  }

  Lookups lookups() {
    return lookups;
  }

  /// One problem.
  ///
  /// @param file the file as the user named it; empty if the problem is in no one file
  /// @param line the line from 1 on; 0 when it concerns the file as a whole
  /// @param field the dotted path of the field, empty for none: `route.routes[0].group_wait`
  public record Problem(String file, int line, String field, Diagnostic diagnostic) {
    /// Hides the password of any URL that the diagnostic quotes.
    public Problem {
      diagnostic = diagnostic.rewritten(Quotable::withoutUrlPasswords);
    }

    /// A problem without a known correction.
    public Problem(String file, int line, String field, String message) {
      this(file, line, field, Diagnostic.of(message));
    }

    /// A problem that is in no one file, or whose message names its place.
    public static Problem of(String message) {
      return of(Diagnostic.of(message));
    }

    public static Problem of(Diagnostic diagnostic) {
      return new Problem("", 0, "", diagnostic);
    }

    /// A problem at a node.
    public static Problem at(YamlNode node, String message) {
      return at(node, Diagnostic.of(message));
    }

    public static Problem at(YamlNode node, Diagnostic diagnostic) {
      return new Problem(node.file(), node.line(), node.path(), diagnostic);
    }

    /// The same problem with a rewritten message.
    public Problem rewritten(UnaryOperator<String> rewrite) {
      return new Problem(file, line, field, diagnostic.rewritten(rewrite));
    }

    /// What is wrong, with its correction.
    public String message() {
      return diagnostic.text();
    }

    /// The file and the line, as far as they are known.
    public String place() {
      return file + (line > 0 ? ":" + line : "");
    }

    /// The field and the message.
    public String text() {
      return withField().text();
    }

    /// The diagnostic, after the field.
    public Diagnostic withField() {
      return field.isEmpty() ? diagnostic : diagnostic.after(field + ": ");
    }

    @Override
    public String toString() {
      return file.isEmpty() ? text() : place() + ": " + text();
    }
  }

  /// Adds a problem at a node.
  public void add(YamlNode at, String message) {
    problems.add(Problem.at(at, message));
  }

  public void add(YamlNode at, Diagnostic diagnostic) {
    problems.add(Problem.at(at, diagnostic));
  }

  /// Adds a problem.
  public void add(Problem problem) {
    problems.add(problem);
  }

  /// The errors of a reader that has given up. If it has reported none, it could not open the file,
  /// and its exception becomes the error.
  public List<Problem> afterRefusal(Exception refusal, Path file) {
    if (isEmpty()) {
      add(new Problem(file.toString(), 0, "", String.valueOf(refusal.getMessage())));
    }
    return all();
  }

  /// Whether nothing is wrong.
  public boolean isEmpty() {
    return problems.isEmpty();
  }

  /// All problems, sorted by file and line.
  public List<Problem> all() {
    var sorted = new ArrayList<>(problems);
    sorted.sort(Comparator.comparing(Problem::file).thenComparingInt(Problem::line));
    return Collections.unmodifiableList(sorted);
  }

  /// One line for each: `alertmanager.yml:14: route.group_wait: …`.
  public String report() {
    return isEmpty() ? "" : lines(all()) + "\n";
  }

  /// One line for each, in the given order.
  public static String lines(List<Problem> problems) {
    return problems.stream().map(Problem::toString).collect(Collectors.joining("\n"));
  }

  /// Adds a warning about something valid that is probably not intended.
  public void warn(Problem warning) {
    warnings.add(warning);
  }

  /// Adds a warning at a node.
  public void warn(YamlNode at, String message) {
    warn(Problem.at(at, message));
  }

  public void warn(YamlNode at, Diagnostic diagnostic) {
    warn(Problem.at(at, diagnostic));
  }

  /// Adds a warning about something that earlier releases accepted in silence. It is not among the
  /// [#warnings], so that a strict check still passes.
  public void advise(YamlNode at, Diagnostic diagnostic) {
    advisories.add(Problem.at(at, diagnostic));
  }

  /// The warnings added by [#advise], sorted by file and line.
  public List<Problem> advisories() {
    return advisories.stream()
        .distinct()
        .sorted(Comparator.comparing(Problem::file).thenComparingInt(Problem::line))
        .toList();
  }

  /// Adds a mistake that upstream rejects but release 0.1.0 accepted. It fails a configuration
  /// check, and is only a warning to the server.
  public void tolerate(YamlNode at, Diagnostic diagnostic) {
    var problem = Problem.at(at, diagnostic);
    tolerated.add(problem);
    warnings.add(problem);
  }

  /// Adds an error that a reader has worked around, as by skipping a part of the file. It is a
  /// warning, and fails only a strict check.
  public void recover(Problem error) {
    recovered.add(error);
    warnings.add(error);
  }

  /// The errors added by [#recover].
  public List<Problem> recovered() {
    return List.copyOf(recovered);
  }

  /// The warnings, including the tolerated mistakes and the recovered errors.
  public List<Problem> warnings() {
    return List.copyOf(warnings);
  }

  /// Rewrites the messages collected so far, to remove secrets from them.
  public void redact(UnaryOperator<String> redaction) {
    for (List<Problem> list : List.of(problems, warnings, tolerated, recovered, advisories)) {
      list.replaceAll(each -> each.rewritten(redaction));
    }
  }

  /// The mistakes added by [#tolerate].
  public List<Problem> tolerated() {
    return List.copyOf(tolerated);
  }
}
