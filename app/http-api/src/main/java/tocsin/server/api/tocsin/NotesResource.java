package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import tocsin.incident.Note;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AlertService;
import tocsin.server.responses.NoteResponse;

/// Lists and adds the notes of responders.
@Path("/api/tocsin/v1/notes")
@Scoped(Scoping.CONFINED)
public final class NotesResource {
  private static final int MAX_NOTES = 1_000;
  private static final int MAX_ALERTS = 100;

  private final AckService acks;
  private final AlertService alerting;
  private final Function<String, Matcher> matchers;

  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public NotesResource(AckService acks, AlertService alerting, Function<String, Matcher> matchers) {
    this.acks = acks;
    this.alerting = alerting;
    this.matchers = matchers;
  }

  /// The latest notes on firing alerts, oldest first.
  @GET
  public Response list() throws InterruptedException {
    List<Note> all = acks.notes(RequestScope.current());
    return JsonAnswer.of(
        Lists.transform(
            all.subList(Math.max(0, all.size() - MAX_NOTES), all.size()), NotesResource::response));
  }

  @POST
  public Response add(String body) throws InterruptedException {
    var request = ResponderRequest.parse(body);
    String by = request.author();
    String text = request.required("text");
    try {
      return JsonAnswer.of(
          response(
              acks.note(RequestScope.current(), request.alerts(acks, alerting, matchers), by, text)
                  .orElseThrow(ResponderRequest::notFiring)));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(429, String.valueOf(e.getMessage()));
    }
  }

  private static NoteResponse response(Note note) {
    return new NoteResponse(
        note.by(),
        note.text(),
        note.at(),
        note.common().toMap(),
        note.alerts().stream().limit(MAX_ALERTS).map(Fingerprint::toString).toList(),
        note.alerts().size());
  }
}
