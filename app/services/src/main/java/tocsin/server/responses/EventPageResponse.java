package tocsin.server.responses;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/// Events, newest first. An export fetches them while they are written.
public record EventPageResponse(
    boolean complete,
    List<String> warnings,
    @JsonInclude(NON_EMPTY) String next,
    Iterable<EventResponse> events) {}
