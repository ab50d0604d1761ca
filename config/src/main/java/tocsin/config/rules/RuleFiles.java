package tocsin.config.rules;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import tocsin.files.Globs;
import tocsin.files.TextFiles;
import tocsin.metering.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Finds rule files by their globs, and reads them.
public final class RuleFiles {
  private RuleFiles() {}

  /// Reads the groups of all files, sorted by file name. The result must not be used if problems
  /// were added.
  ///
  /// @param globs file patterns, which need not match anything
  /// @param variables the names of the environment variables that the files get
  public static List<RuleGroupSpec> read(
      List<String> globs, List<String> variables, ExpressionSyntax syntax, Problems problems) {
    var groups = new ArrayList<RuleGroupSpec>();
    for (Path file : find(globs, problems)) {
      FileRead read = readOne(file, variables, syntax, problems::warn, problems::recover);
      read.problems().forEach(problems::add);
      groups.addAll(read.groups());
    }
    return groups;
  }

  /// Returns the matching files, sorted. A file that is reached by several patterns or links
  /// appears once, under its first name, because that name identifies its groups.
  public static Set<Path> find(List<String> globs, Problems problems) {
    var files = new HashMap<Path, Path>();
    for (String glob : globs) {
      try {
        for (Path file : Globs.matching(glob, Path.of(""))) {
          files.putIfAbsent(real(file), file);
        }
      } catch (IOException e) {
        problems.add(new Problem(glob, 0, "", String.valueOf(e.getMessage())));
      }
      if (files.size() > Globs.MOST) {
        problems.add(
            new Problem(
                glob,
                0,
                "",
                "this and the previous patterns match more than " + Globs.MOST + " files"));
      }
    }
    return new TreeSet<>(files.values());
  }

  private static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException _) {
      // The file was deleted meanwhile. Reading it will report that.
      return file.toAbsolutePath().normalize();
    }
  }

  /// The result of reading one file.
  ///
  /// @param groups must not be used if there are problems
  public record FileRead(
      Path file, String text, List<RuleGroupSpec> groups, List<Problem> problems) {
    /// Copies the lists.
    public FileRead {
      groups = List.copyOf(groups);
      problems = List.copyOf(problems);
    }
  }

  /// Reads one file.
  ///
  /// @param recovered receives the errors that did not prevent the reading
  public static FileRead readOne(
      Path file,
      List<String> variables,
      ExpressionSyntax syntax,
      Consumer<Problem> warnings,
      Consumer<Problem> recovered) {
    var own = new Problems();
    String text = text(file, own);
    List<RuleGroupSpec> groups =
        own.isEmpty() ? parse(file, text, variables, syntax, own) : List.of();
    Set<Problem> errors = Set.copyOf(own.recovered());
    own.warnings().stream().filter(each -> !errors.contains(each)).forEach(warnings);
    own.recovered().forEach(recovered);
    return new FileRead(file, text, groups, own.all());
  }

  private static List<RuleGroupSpec> parse(
      Path file, String text, List<String> variables, ExpressionSyntax syntax, Problems problems) {
    try (var _ = RequestMemory.temporary()) {
      return RuleVariables.of(variables)
          .readRules(file.toString(), text, syntax, RuleFile.Unknown.REFUSED, problems);
    } catch (RejectedExecutionException e) {
      problems.add(new Problem(file.toString(), 0, "", "is too large: " + e.getMessage()));
      return List.of();
    }
  }

  private static String text(Path file, Problems problems) {
    try {
      return TextFiles.read(file);
    } catch (CharConversionException e) {
      problems.add(new Problem(file.toString(), 0, "", String.valueOf(e.getMessage())));
    } catch (IOException e) {
      problems.add(new Problem(file.toString(), 0, "", "cannot be read: " + e));
    }
    return "";
  }
}
