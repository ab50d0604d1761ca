package tocsin.server.responses;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Something that is wrong now. Only what can be retired has an ID.
public record ProblemResponse(
    Optional<String> id,
    String kind,
    Map<String, String> subject,
    Instant since,
    Optional<String> team,
    String state,
    String summary,
    String advice,
    String manual) {}
