package tocsin.server.ui.page;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Scope;
import tocsin.server.member.services.SilenceService;
import tocsin.server.member.services.SilenceView;

/// Names silences by author and comment, because an ID means nothing to a reader.
public final class SilenceNames {
  private static final int MAX_LENGTH = 120;

  private SilenceNames() {}

  /// The names of those of the silences that still exist, by ID.
  public static Map<String, String> of(
      Optional<Scope> scope, Set<String> ids, SilenceService service) throws InterruptedException {
    return ids.isEmpty()
        ? Map.of()
        : service.list(scope).stream()
            .filter(silence -> ids.contains(silence.id()))
            .collect(Collectors.toMap(SilenceView::id, SilenceNames::of));
  }

  /// Such as `ada (disk replacement)`, as in the history.
  private static String of(SilenceView silence) {
    String author = silence.createdBy().isBlank() ? "anonymous" : firstLine(silence.createdBy());
    String comment = firstLine(silence.comment());
    return comment.isEmpty() ? author : author + " (" + comment + ")";
  }

  private static String firstLine(String text) {
    String line = text.strip().lines().findFirst().orElse("");
    return line.codePointCount(0, line.length()) > MAX_LENGTH
        ? line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH)) + "…"
        : line;
  }
}
