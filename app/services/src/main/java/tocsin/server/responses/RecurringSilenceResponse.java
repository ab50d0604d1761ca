package tocsin.server.responses;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;

/// A recurring silence. Its time intervals are as in `alertmanager.yml`.
public record RecurringSilenceResponse(
    String name,
    List<String> matchers,
    JsonNode timeIntervals,
    String createdBy,
    String comment,
    String source,
    Instant updatedAt,
    List<Window> upcoming) {
  public record Window(Instant startsAt, Instant endsAt) {}
}
