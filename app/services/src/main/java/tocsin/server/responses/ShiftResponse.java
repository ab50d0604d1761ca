package tocsin.server.responses;

import java.time.Instant;

/// A shift of one person.
public record ShiftResponse(String person, Instant startsAt, Instant endsAt, String source) {}
