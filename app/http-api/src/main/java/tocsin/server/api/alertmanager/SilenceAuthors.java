package tocsin.server.api.alertmanager;

import java.util.HashMap;
import tocsin.server.api.alertmanager.Alerting.PostedSilence;
import tocsin.server.http.Caller;

/// Records which authenticated user saved a silence.
public final class SilenceAuthors {
  /// The annotation that names the user if `createdBy` does not.
  public static final String ANNOTATION = "authenticated_user";

  private SilenceAuthors() {}

  /// Makes the caller the author. Clients with a password keep their `createdBy`, as they do in
  /// Alertmanager: some share one account, or find their silences by that field.
  static PostedSilence fromApi(PostedSilence silence, Caller caller) {
    return attribute(
        silence,
        caller.method() == Caller.Method.PASSWORD ? silence.createdBy() : caller.name(),
        caller);
  }

  /// Keeps the author, and notes the caller if that is another user.
  public static PostedSilence savedBy(PostedSilence silence, Caller caller) {
    return attribute(silence, silence.createdBy(), caller);
  }

  private static PostedSilence attribute(PostedSilence silence, String author, Caller caller) {
    if (caller.name().isEmpty()) {
      return silence;
    }
    var annotations = new HashMap<>(silence.annotations());
    if (author.equals(caller.name())) {
      annotations.remove(ANNOTATION);
    } else {
      annotations.put(ANNOTATION, caller.name());
    }
    return new PostedSilence(
        silence.id(),
        silence.matchers(),
        silence.startsAt(),
        silence.endsAt(),
        author,
        silence.comment(),
        annotations,
        caller.name());
  }
}
