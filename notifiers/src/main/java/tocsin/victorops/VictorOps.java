package tocsin.victorops;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.http.UnsendableException;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;

/// Opens an incident with the group's hash as its ID, and closes it when the group resolves.
record VictorOps(HttpSender sender, URI api, Secret key, MessageTemplates texts)
    implements Previewable {
  private static final TextLimit STATE = new TextLimit(20_480, Unit.CHARACTERS);
  private static final Set<String> TYPES = Set.of("INFO", "WARNING", "CRITICAL");

  /// The templates of an incident.
  record MessageTemplates(
      String routingKey,
      String messageType,
      MessageField stateMessage,
      MessageField entityDisplayName,
      MessageField monitoringTool,
      Map<String, String> customFields) {
    /// Copies the fields.
    MessageTemplates {
      customFields = Map.copyOf(customFields);
    }
  }

  @Override
  public String targetTemplate() {
    return texts.routingKey();
  }

  @Override
  public boolean mayReorderEvents() {
    return true;
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    String state = render.fit(render.text(texts.stateMessage()), STATE);
    return Preview.of(render.title(texts.entityDisplayName(), state), state);
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    String type = render.text(texts.messageType()).strip();
    if (!notification.isFiring()) {
      type = "RECOVERY";
    } else if (!TYPES.contains(type)) {
      type = "CRITICAL";
    }
    String state = render.fit(render.text(texts.stateMessage()), STATE);
    Map<String, Object> body = new TreeMap<>();
    body.put("message_type", type);
    body.put("entity_id", GroupHash.of(notification));
    body.put("entity_display_name", render.title(texts.entityDisplayName(), state));
    body.put("state_message", state);
    body.put("monitoring_tool", render.text(texts.monitoringTool()));
    for (Map.Entry<String, String> each : texts.customFields().entrySet()) {
      body.put(each.getKey(), render.text(each.getValue()));
    }
    String where =
        Urls.segment(render.exact(key.reveal()).strip())
            + "/"
            + Urls.segment(render.exact(texts.routingKey()).strip());
    String path = where.replace("%2F", "/");
    if (List.of(path.split("/", -1)).contains("..")) {
      throw new UnsendableException("routing_key must not contain the path segment \"..\"");
    }
    return classify(
        sender.send(Request.json(Urls.below(api, path), Json.encode(body), Duration.ZERO)));
  }

  private static SendResult classify(HttpResponse response) {
    Map<String, Object> reply = Json.object(response.body());
    return response.isSuccess() && Json.text(reply, "result").equals("failure")
        ? new Refused(
            FailureReason.CLIENT_ERROR,
            "error response from VictorOps: " + Json.text(reply, "message"))
        : SendResults.judge(response);
  }
}
