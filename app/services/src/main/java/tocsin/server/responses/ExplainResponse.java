package tocsin.server.responses;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Why the rules and alerts that match a filter did or did not notify.
public record ExplainResponse(
    String verdict,
    String code,
    List<Outcome> outcomes,
    @JsonUnwrapped Context context,
    List<Alert> alerts,
    List<Story> stories,
    boolean more) {
  public record OneAlert(@JsonUnwrapped Alert alert, @JsonUnwrapped Context context) {}

  public record NotFound(
      String error, String verdict, String code, List<Note> notes, List<String> suggestions) {}

  public record Context(
      Instant at, boolean complete, List<String> warnings, List<Note> notes, List<Rule> rules) {}

  public record Outcome(String code, long alerts) {}

  public record Story(List<String> alerts) {}

  public record Note(String code, String text) {}

  public record Rule(
      String name,
      String group,
      String file,
      String expression,
      @JsonInclude(NON_EMPTY) String owner,
      String state,
      String verdict,
      String code,
      List<Finding> path) {}

  public record Finding(String stage, String kind, String title, String text, boolean notable) {}

  public record Alert(
      String verdict,
      String code,
      String name,
      String fingerprint,
      String state,
      Map<String, String> labels,
      List<Finding> path,
      Optional<Map<String, String>> annotations,
      Optional<Instant> startsAt,
      Optional<Instant> endsAt,
      Optional<Instant> updatedAt,
      Optional<List<String>> silencedBy,
      Optional<List<String>> inhibitedBy,
      Optional<List<Route>> routes,
      List<FoldedEvent> timeline,
      List<EventResponse> history,
      boolean truncated) {}

  public record Route(
      String route,
      String receiver,
      String groupKey,
      Map<String, String> groupLabels,
      Optional<Instant> nextFlush,
      List<String> mutedBy,
      List<Integration> integrations) {}

  public record Integration(
      String integration,
      String code,
      String reason,
      Optional<LastNotification> lastNotification) {}

  public record LastNotification(
      Instant at, String member, String host, boolean asFiring, boolean asResolved) {}

  public record FoldedEvent(
      Instant at,
      String type,
      String host,
      @JsonInclude(NON_EMPTY) String receiver,
      @JsonInclude(NON_EMPTY) String summary,
      String title,
      int count,
      Instant lastAt) {}
}
