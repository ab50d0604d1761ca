package tocsin.server.ui.page;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.stream.Collectors;
import tocsin.server.http.RequestScope;

/// Counts and lists as they appear in sentences.
public final class Phrases {
  private static final int MAX_NAMES = 3;

  private Phrases() {}

  /// `1 alert` or `2 alerts`.
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /// `a, b, c and 4 more`.
  public static String list(Collection<String> names) {
    String first = names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }

  /// A time for a sentence. Scripts show it in the user's zone.
  public static String time(Instant moment) {
    return moment.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /// Says that a thing does not exist, or only not in the scope of the page.
  public static String missing(String thing) {
    return RequestScope.current()
        .map(scope ->
            "There is no "
                + thing
                + " in the scope "
                + scope
                + ". If it is another team's, pick that team.")
        .orElse("The configuration has no " + thing + ".");
  }
}
