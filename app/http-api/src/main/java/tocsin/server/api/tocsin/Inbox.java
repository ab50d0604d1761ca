package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.member.services.OutsideScopeException;
import tocsin.server.responses.InboxResponse;

/// The built-in receiver: a webhook that keeps the newest notifications in memory, for trying
/// things out without a service to send to. Point `webhook_configs` at it.
@Path("/api/tocsin/v1/inbox")
@Scoped(Scoping.CONFINED)
public final class Inbox {
  /// Older notifications are discarded.
  private static final int MAX_NOTIFICATIONS = 100;

  /// Larger notifications are rejected.
  private static final int MAX_BODY_BYTES = 256 << 10;

  private final EventLoop loop;
  private final ObjectMapper json = new ObjectMapper();
  private final Deque<Entry> notifications = new ArrayDeque<>();

  /// Creates an empty inbox, confined to `loop`.
  public Inbox(EventLoop loop) {
    this.loop = loop;
  }

  /// A received notification.
  ///
  /// @param status `firing` or `resolved`
  /// @param title the names and number of its alerts
  /// @param alerts the labels of its alerts
  public record Entry(
      Instant at, String receiver, String status, String title, String body, List<Labels> alerts) {
    private boolean isIn(Optional<Scope> scope) {
      return scope
          .map(own -> !alerts.isEmpty() && alerts.stream().allMatch(own::contains))
          .orElse(true);
    }
  }

  /// Receives a notification.
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response post(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(MAX_BODY_BYTES + 1);
    if (bytes.length > MAX_BODY_BYTES) {
      return refusal(Response.Status.REQUEST_ENTITY_TOO_LARGE, "more than 256 KiB");
    }
    Entry notification;
    try {
      notification = parse(json.readTree(bytes));
    } catch (JsonProcessingException e) {
      return refusal(Response.Status.BAD_REQUEST, "expected a JSON webhook payload");
    }
    if (!notification.isIn(RequestScope.current())) {
      throw new OutsideScopeException("the notification needs alerts, all within that scope");
    }
    loop.execute(() -> keep(notification));
    return Response.ok(
            "Shown on the receivers page, to try a configuration. This pages nobody: send alerts to"
                + " /api/v2/alerts, or webhooks to /api/tocsin/v1/events.\n",
            MediaType.TEXT_PLAIN_TYPE)
        .build();
  }

  private static Response refusal(Response.Status status, String reason) {
    return Response.status(status).type(MediaType.TEXT_PLAIN_TYPE).entity(reason + "\n").build();
  }

  private Entry parse(JsonNode message) {
    var names = new ArrayList<String>();
    var alerts = new ArrayList<Labels>();
    for (JsonNode alert : message.path("alerts")) {
      var labels = new LabelsBuilder();
      alert.path("labels").forEachEntry((name, value) -> labels.set(name, value.asText()));
      alerts.add(labels.build());
      names.add(alert.path("labels").path("alertname").asText("(no alertname)"));
    }
    String title = String.join(", ", names.stream().distinct().limit(5).toList());
    return new Entry(
        loop.now(),
        message.path("receiver").asText(""),
        message.path("status").asText(""),
        names.size() > 1 ? title + " (" + names.size() + " alerts)" : title,
        message.toPrettyString(),
        alerts);
  }

  private void keep(Entry notification) {
    if (notifications.size() == MAX_NOTIFICATIONS) {
      notifications.removeLast();
    }
    notifications.addFirst(notification);
  }

  /// The notifications whose alerts are all in a scope, newest first.
  public List<Entry> notifications(Optional<Scope> scope) throws InterruptedException {
    return LoopCalls.read(loop, () -> List.copyOf(notifications)).stream()
        .filter(each -> each.isIn(scope))
        .toList();
  }

  /// The notifications as JSON, newest first.
  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response get() throws IOException, InterruptedException {
    var all = new ArrayList<InboxResponse>();
    for (Entry each : notifications(RequestScope.current())) {
      all.add(
          new InboxResponse(
              each.at(), each.receiver(), each.status(), each.title(), json.readTree(each.body())));
    }
    return JsonAnswer.of(all);
  }
}
