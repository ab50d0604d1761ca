package tocsin.silence;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Matcher;

/// A request to create or update a silence.
///
/// @param id empty for a new silence
/// @param startsAt empty for now
public record SilenceRequest(
    Optional<String> id,
    List<Matcher> matchers,
    Optional<Instant> startsAt,
    Instant endsAt,
    String createdBy,
    String comment,
    Map<String, String> annotations) {
  /// Copies the collections.
  public SilenceRequest {
    matchers = List.copyOf(matchers);
    annotations = Map.copyOf(annotations);
  }
}
