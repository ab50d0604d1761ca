package tocsin.opsgenie;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.http.Secret;
import tocsin.integration.CommonLabels;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.WordingException;
import tocsin.labels.Labels;
import tocsin.layout.Layout;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.opsgenie.AlertApi.Result;

/// Creates an alert with the group's hash as its alias, and closes it when the group resolves. Each
/// request waits for its result, so that the next cannot overtake it.
record Opsgenie(
    HttpSender sender,
    Network network,
    URI api,
    Secret key,
    MessageTemplates texts,
    boolean updates,
    Optional<Layout> layout)
    implements MessageProvider {
  /// In the notification log: when a creation was accepted whose result is still unknown.
  private static final String UNCONFIRMED_SINCE = "unconfirmedSince";

  /// For this long, such a creation may still open an alert.
  private static final Duration MAX_QUEUE_TIME = Duration.ofMinutes(5);

  private static final Pattern NOTHING_TO_CLOSE =
      Pattern.compile("not exist|not found|no open|already closed", Pattern.CASE_INSENSITIVE);

  private static final int MESSAGE_RUNES = 130;
  private static final int SOURCE_RUNES = 100;
  private static final int ENTITY_RUNES = 512;
  private static final int NOTE_RUNES = 25_000;
  private static final int ITEM_RUNES = 50;
  private static final int MAX_TAGS = 20;
  private static final int MAX_ACTIONS = 10;
  private static final TextLimit DESCRIPTION = new TextLimit(15_000, Unit.UTF16);
  private static final TextLimit DETAILS = new TextLimit(8_000, Unit.UTF16);

  /// The templates of an alert.
  record MessageTemplates(
      MessageField message,
      MessageField description,
      MessageField source,
      Map<String, String> details,
      String entity,
      String actions,
      String tags,
      String note,
      String priority,
      List<Responder> responders) {
    /// Copies the collections.
    MessageTemplates {
      details = Map.copyOf(details);
      responders = List.copyOf(responders);
    }
  }

  /// A team, user, escalation or schedule to notify.
  record Responder(String id, String name, String username, String type) {}

  @Override
  public boolean replacesMessages() {
    return updates;
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    var client = new AlertApi(sender, network, api, render.exact(key.reveal()).strip());
    return notification.isFiring()
        ? open(request, render, client)
        : close(notification, render, client);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(
        title(request, render), render.fit(render.text(texts.description()), DESCRIPTION));
  }

  private String title(SendRequest request, Renderer render) {
    return Cut.toRunes(
        Layout.incidentTitle(layout, request, texts.message(), render), MESSAGE_RUNES);
  }

  private SendResult open(SendRequest request, Renderer render, AlertApi client)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    String message = title(request, render);
    String description = render.fit(render.text(texts.description()), DESCRIPTION);
    HttpResponse response =
        client.send(
            "POST", "v2/alerts", creation(notification, render, message, description).bytes());
    if (!response.isSuccess()) {
      return SendResults.judge(response);
    }
    Result result = client.await(response);
    if (result instanceof Result.Failed(String status)) {
      return new Refused(
          FailureReason.CLIENT_ERROR, "Opsgenie did not create the alert: " + status);
    }
    if (updates) {
      for (var field :
          List.of(Map.entry("message", message), Map.entry("description", description))) {
        response =
            client.send(
                "PUT",
                path(notification, field.getKey()),
                new JsonObject().some(field.getKey(), field.getValue()).bytes());
        // The alert exists by now, and must be closed whatever becomes of its text.
        switch (SendResults.judge(response)) {
          case Delivered _ -> {}
          case Refused(_, String cause) ->
              render.report(
                  Cause.INVALID_CONTENT, "the " + field.getKey() + " was not updated: " + cause);
          case Retryable(var pause, var reason, String cause, _) -> {
            return new Retryable(pause, reason, cause, true);
          }
        }
      }
    }
    return new Delivered(
        result instanceof Result.Pending ? Map.of(UNCONFIRMED_SINCE, now().toString()) : Map.of(),
        "status " + response.status());
  }

  private SendResult close(Notification notification, Renderer render, AlertApi client)
      throws IOException, InterruptedException {
    String source = Cut.toRunes(render.text(texts.source()), SOURCE_RUNES);
    HttpResponse response =
        client.send(
            "POST", path(notification, "close"), new JsonObject().with("source", source).bytes());
    if (!response.isSuccess()) {
      return SendResults.judge(response);
    }
    Result result = client.await(response);
    if (result instanceof Result.Failed(String status)
        && !NOTHING_TO_CLOSE.matcher(status).find()) {
      return new Retryable(
          Duration.ZERO, FailureReason.OTHER, "Opsgenie did not close the alert: " + status);
    }
    if (!(result instanceof Result.Succeeded) && mayStillBeCreated(notification)) {
      return new Retryable(
          Duration.ZERO,
          FailureReason.OTHER,
          "Opsgenie has not processed the alert's creation yet",
          true);
    }
    return SendResults.judge(response);
  }

  private boolean mayStillBeCreated(Notification notification) {
    String since = notification.receiverData().get(UNCONFIRMED_SINCE);
    return since != null && Instant.parse(since).plus(MAX_QUEUE_TIME).isAfter(now());
  }

  private Instant now() {
    return network.rules().clock().instant();
  }

  private static String path(Notification notification, String action) {
    return "v2/alerts/" + GroupHash.of(notification) + "/" + action + "?identifierType=alias";
  }

  private JsonObject creation(
      Notification notification, Renderer render, String message, String description)
      throws WordingException {
    Map<String, String> details = new TreeMap<>(Labels.BYTE_ORDER);
    CommonLabels.of(notification.alerts().stream().map(Alert::labels).toList())
        .forEachLabel(details::put);
    for (Map.Entry<String, String> each : texts.details().entrySet()) {
      details.put(each.getKey(), render.text(each.getValue()));
    }
    return new JsonObject()
        .with("alias", GroupHash.of(notification))
        .with("message", message)
        .some("description", description)
        .with("details", fitDetails(details, render))
        .with("source", Cut.toRunes(render.text(texts.source()), SOURCE_RUNES))
        .some("responders", responders(render))
        .some("tags", items(render.text(texts.tags()), MAX_TAGS))
        .some("note", Cut.toRunes(render.text(texts.note()), NOTE_RUNES))
        .some("priority", priority(render))
        .some("entity", Cut.toRunes(render.text(texts.entity()), ENTITY_RUNES))
        .some("actions", items(render.text(texts.actions()), MAX_ACTIONS));
  }

  /// An invalid priority is omitted, so that Opsgenie applies its default.
  private String priority(Renderer render) {
    String priority = render.text(texts.priority()).strip().toUpperCase(Locale.ROOT);
    if (priority.matches("(P[1-5])?")) {
      return priority;
    }
    render.report(Cause.INVALID_CONTENT, "priority must be P1 to P5, found " + priority);
    return "";
  }

  /// The limit covers all names and values together. Short entries are kept first.
  private static Map<String, String> fitDetails(Map<String, String> details, Renderer render) {
    var entries = new ArrayList<>(details.entrySet());
    entries.sort(Comparator.comparingInt(entry -> entry.getValue().length()));
    Map<String, String> kept = new TreeMap<>(Labels.BYTE_ORDER);
    TextLimit room = DETAILS;
    for (Map.Entry<String, String> entry : entries) {
      if (room.allows(entry.getKey())) {
        String value = room.minus(entry.getKey()).cut(entry.getValue());
        kept.put(entry.getKey(), value);
        room = room.minus(entry.getKey() + value);
      }
    }
    if (!kept.equals(details)) {
      render.report(Cause.TRUNCATED, "details exceed " + DETAILS.max() + " characters");
    }
    return kept;
  }

  private static List<String> items(String text, int max) {
    return list(text).stream().limit(max).map(item -> Cut.toRunes(item, ITEM_RUNES)).toList();
  }

  private List<Object> responders(Renderer render) throws WordingException {
    var all = new ArrayList<Object>();
    for (Responder each : texts.responders()) {
      String type = render.exact(each.type()).strip();
      String name = render.exact(each.name()).strip();
      if (type.equals("teams")) {
        for (String team : list(name)) {
          all.add(new JsonObject().with("name", team).with("type", "team").map());
        }
        continue;
      }
      Map<String, @Nullable Object> responder =
          new JsonObject()
              .some("id", render.exact(each.id()).strip())
              .some("name", name)
              .some("username", render.exact(each.username()).strip())
              .some("type", type)
              .map();
      if (Set.of("type").containsAll(responder.keySet())) {
        continue;
      }
      if (type.isEmpty()) {
        render.report(Cause.REJECTED_RECIPIENT, "a responder has no type: " + responder);
      } else {
        all.add(responder);
      }
    }
    return all;
  }

  /// Splits at commas. As in Alertmanager, spaces around them are kept.
  private static List<String> list(String text) {
    return Stream.of(text.strip().split(",")).filter(part -> !part.isBlank()).toList();
  }
}
