package tocsin.server.member.services;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import tocsin.labels.Matcher;
import tocsin.silence.Silence;

/// A silence as the API shows it.
///
/// @param state `active`, `pending` or `expired`
public record SilenceView(
    String id,
    String state,
    List<Matcher> matchers,
    Instant startsAt,
    Instant endsAt,
    Instant updatedAt,
    String createdBy,
    String comment,
    Map<String, String> annotations) {

  /// Whether it has ended, and can only be recreated.
  public boolean isExpired() {
    return state.equals("expired");
  }

  static SilenceView of(Silence silence, Instant now) {
    return new SilenceView(
        silence.id(),
        silence.state(now).word(),
        silence.matchers(),
        silence.startsAt(),
        silence.endsAt(),
        silence.updatedAt(),
        silence.createdBy(),
        silence.comment(),
        silence.annotations());
  }
}
