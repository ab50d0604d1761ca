package tocsin.server.explain.path;

import tocsin.labels.Labels;

import java.time.Instant;
import java.util.Optional;

/// One period in which an alert fired, or in which its rule had it as pending.
///
/// @param end empty if it had not ended by the time that is explained

public record Episode(Labels labels, Instant start, Optional<Instant> end, boolean isPending) {
    boolean firesAt(Instant at) {
        return !isPending && !start.isAfter(at) && end.map(at::isBefore).orElse(true);
    }
}
