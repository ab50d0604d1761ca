package tocsin.server.responses;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;

/// A notification to the built-in receiver, with the webhook's payload.
public record InboxResponse(
    Instant at, String receiver, String status, String title, JsonNode message) {}
