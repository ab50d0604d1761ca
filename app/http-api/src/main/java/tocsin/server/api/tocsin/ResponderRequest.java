package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.WebApplicationException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AlertFilter;
import tocsin.server.member.services.AlertService;

/// The JSON body of a request to acknowledge, to add a note or to page. Its methods refuse the
/// request if a field is invalid.
record ResponderRequest(JsonNode body) {
  /// A responder cannot have checked more alerts than this.
  private static final int MAX_ALERTS = 1_000;

  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  static ResponderRequest parse(String text) {
    try {
      JsonNode request = JSON.readTree(text);
      if (request.isObject()) {
        return new ResponderRequest(request);
      }
      throw JsonAnswer.refused(400, "expected a JSON object");
    } catch (JsonProcessingException e) {
      throw JsonAnswer.refused(400, "not JSON: " + e.getOriginalMessage());
    }
  }

  String text(String field) {
    String text = body.path(field).asText("");
    if (text.length() > AckService.MAX_TEXT) {
      throw JsonAnswer.refused(
          400, field + ": expected at most " + AckService.MAX_TEXT + " characters");
    }
    return text;
  }

  String required(String field) {
    if (text(field).isBlank()) {
      throw JsonAnswer.refused(400, field + ": expected a text");
    }
    return text(field).strip();
  }

  String author() {
    return author(body.path("createdBy").asText(""));
  }

  /// The authenticated user overrides the name in the request.
  static String author(String given) {
    String user = Caller.current().name();
    String author = user.isEmpty() ? given.strip() : user;
    if (author.isEmpty() || author.length() > AckService.MAX_TEXT) {
      throw JsonAnswer.refused(400, "createdBy: expected the responder's name");
    }
    return author;
  }

  /// Whether it also means the other alerts of the groups.
  boolean isForGroups() {
    JsonNode group = body.path("group");
    if (!group.isMissingNode() && !group.isBoolean()) {
      throw JsonAnswer.refused(400, "group: expected true or false");
    }
    return group.asBoolean();
  }

  boolean namesAlerts() {
    return body.has("fingerprint") || body.has("matchers");
  }

  /// The firing alerts that it names; at least one.
  List<Fingerprint> alerts(
      AckService acks, AlertService alerting, Function<String, Matcher> matchers)
      throws InterruptedException {
    String id = body.path("fingerprint").asText("");
    List<Fingerprint> found =
        id.isEmpty()
            ? matching(alerting, matchers)
            : acks.firing(RequestScope.current(), fingerprint(id)).map(Alert::fingerprint).stream()
                .toList();
    if (found.isEmpty()) {
      throw notFiring();
    }
    return isForGroups() ? acks.withGroups(RequestScope.current(), found) : found;
  }

  static WebApplicationException notFiring() {
    return JsonAnswer.refused(404, "no matching firing alert found");
  }

  private List<Fingerprint> matching(AlertService alerting, Function<String, Matcher> matchers)
      throws InterruptedException {
    var wanted = new ArrayList<Matcher>();
    for (JsonNode each : body.path("matchers")) {
      try {
        wanted.add(matchers.apply(each.asText()));
      } catch (IllegalArgumentException e) {
        throw JsonAnswer.refused(400, "matchers: " + e.getMessage());
      }
    }
    if (wanted.isEmpty()) {
      throw JsonAnswer.refused(400, "expected a fingerprint, or matchers");
    }
    var found = new ArrayList<Fingerprint>();
    var filter = AlertFilter.of(labels -> Matcher.all(wanted, labels));
    alerting
        .alerts(RequestScope.current(), filter)
        .rest()
        .forEach(view -> found.add(view.alert().fingerprint()));
    if (found.size() > MAX_ALERTS && !isForGroups()) {
      throw JsonAnswer.refused(
          400,
          "%d alerts match, but at most %d can be acknowledged at once; use a silence instead"
              .formatted(found.size(), MAX_ALERTS));
    }
    return found;
  }

  static Fingerprint fingerprint(String text) {
    if (!text.matches("[0-9a-fA-F]{16}")) {
      throw JsonAnswer.refused(
          400, "fingerprint: expected 16 hexadecimal digits, got \"" + text + "\"");
    }
    return Fingerprint.parse(text);
  }
}
