package tocsin.server.api.alertmanager;

import java.util.HashMap;
import tocsin.server.http.Caller;
import tocsin.silence.SilenceRequest;

/// Records which authenticated user saved a silence.
public final class SilenceAuthors {
  /// The annotation that names the user if `createdBy` does not.
  public static final String ANNOTATION = "authenticated_user";

  private SilenceAuthors() {}

  /// Makes the caller the author. Clients with a password keep their `createdBy`, as they do in
  /// Alertmanager: some share one account, or find their silences by that field.
  static SilenceRequest fromApi(SilenceRequest silence, Caller caller) {
    return attribute(
        silence,
        caller.method() == Caller.Method.PASSWORD ? silence.createdBy() : caller.name(),
        caller);
  }

  /// Keeps the author, and notes the caller if that is another user.
  public static SilenceRequest savedBy(SilenceRequest silence, Caller caller) {
    return attribute(silence, silence.createdBy(), caller);
  }

  private static SilenceRequest attribute(SilenceRequest silence, String author, Caller caller) {
    if (caller.name().isEmpty()) {
      return silence;
    }
    var annotations = new HashMap<>(silence.annotations());
    if (author.equals(caller.name())) {
      annotations.remove(ANNOTATION);
    } else {
      annotations.put(ANNOTATION, caller.name());
    }
    return new SilenceRequest(
        silence.id(),
        silence.matchers(),
        silence.startsAt(),
        silence.endsAt(),
        author,
        silence.comment(),
        annotations);
  }
}
