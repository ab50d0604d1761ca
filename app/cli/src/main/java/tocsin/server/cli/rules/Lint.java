package tocsin.server.cli.rules;

import java.io.PrintStream;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.server.cli.command.Arguments;

/// Checks for likely mistakes in valid files.
public enum Lint {
  /// The same rule twice in a file.
  DUPLICATE_RULES("duplicate-rules"),
  /// A scrape interval longer than the lookback period.
  TOO_LONG_SCRAPE_INTERVAL("too-long-scrape-interval");

  /// What `all` means for rule files.
  static final Set<Lint> FOR_RULES = Set.of(DUPLICATE_RULES);

  /// What `all` means for a `prometheus.yml`.
  public static final Set<Lint> FOR_CONFIG = Set.of(DUPLICATE_RULES, TOO_LONG_SCRAPE_INTERVAL);

  private final String option;

  Lint(String option) {
    this.option = option;
  }

  /// Parses the value of `--lint`. As in promtool, an unknown option only causes a warning.
  public static Set<Lint> of(String words, Set<Lint> all, PrintStream warnings) {
    var found = EnumSet.noneOf(Lint.class);
    for (String word : Arguments.words(words)) {
      Set<Lint> named =
          word.equals("all")
              ? all
              : all.stream().filter(lint -> lint.option.equals(word)).collect(Collectors.toSet());
      found.addAll(named);
      if (named.isEmpty() && !word.equals("none")) {
        warnings.print("WARNING: unknown lint option " + word + "\n");
      }
    }
    return found;
  }
}
