package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Who is on call in a schedule.
public record ScheduleResponse(
    String name,
    List<String> onCall,
    List<String> next,
    List<String> backup,
    Optional<Instant> until) {}
