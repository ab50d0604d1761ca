package tocsin.server.responses;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// An event of the alert history.
public record EventResponse(
    Instant at,
    String type,
    String host,
    @JsonInclude(NON_EMPTY) String receiver,
    @JsonInclude(NON_EMPTY) String summary,
    String member,
    @JsonInclude(NON_EMPTY) String alertName,
    @JsonInclude(NON_EMPTY) String instance,
    @JsonInclude(NON_EMPTY) String place,
    List<String> alerts,
    @JsonInclude(NON_EMPTY) List<String> firing,
    @JsonInclude(NON_EMPTY) List<String> resolved,
    @JsonInclude(NON_EMPTY) Map<String, String> labels,
    @JsonInclude(NON_EMPTY) String groupKey,
    @JsonInclude(NON_EMPTY) String detail,
    @JsonInclude(NON_EMPTY) String code) {}
