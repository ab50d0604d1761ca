package tocsin.mattermost;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts a message with attachments to a Mattermost webhook.
record Mattermost(HttpSender sender, Secret url, Post post) implements Previewable {
  private static final TextLimit TEXT = new TextLimit(16_383, Unit.CHARACTERS);
  private static final TextLimit ATTACHMENT_TEXT = new TextLimit(100_000, Unit.JSON_BYTES);
  private static final Set<String> CONTENT =
      Set.of("title", "text", "pretext", "fields", "image_url");
  private static final Set<String> URGENCIES = Set.of("urgent", "important", "standard");

  /// The templates of a post.
  ///
  /// @param text shown above the attachments; empty unless `attachments` is configured
  record Post(
      String channel,
      MessageField username,
      MessageField text,
      String iconUrl,
      String iconEmoji,
      String type,
      String card,
      List<Attachment> attachments,
      Optional<Priority> priority) {
    /// Copies the attachments.
    Post {
      attachments = List.copyOf(attachments);
    }
  }

  /// An attachment.
  record Attachment(Map<String, MessageField> texts, List<Field> fields) {
    /// Copies the fields.
    Attachment {
      fields = List.copyOf(fields);
    }
  }

  /// A field of an attachment.
  record Field(String title, String value, Optional<Boolean> isShort) {}

  /// The priority of a post.
  record Priority(String priority, boolean requestedAck, boolean persistent) {}

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    Stream<MessageField> attached =
        post.attachments().stream()
            .flatMap(each -> Stream.of("pretext", "title", "text").map(each.texts()::get))
            .filter(Objects::nonNull);
    return Preview.of(
        "",
        Stream.concat(Stream.of(post.text()), attached)
            .map(render::text)
            .filter(text -> !text.isBlank())
            .collect(Collectors.joining("\n")));
  }

  @Override
  public SendResult send(SendRequest request, Renderer plain)
      throws WordingException, IOException, InterruptedException {
    Renderer render = plain.escaping(Markup.CHAT, "mattermost.default.text", "__subject");
    String channel = render.exact(post.channel()).strip();
    var attachments = new ArrayList<Map<String, @Nullable Object>>();
    for (Attachment each : post.attachments()) {
      attachments.add(attachment(each, render));
    }
    boolean empty =
        attachments.stream().allMatch(each -> Collections.disjoint(each.keySet(), CONTENT));
    String text = empty ? render.required(post.text()) : render.text(post.text());
    var object =
        new JsonObject()
            .some("text", render.fit(text, TEXT, Markup.CHAT))
            .some("channel", channel)
            .some("username", render.text(post.username()))
            .some("icon_url", render.text(post.iconUrl()))
            .some("icon_emoji", render.text(post.iconEmoji()))
            .some("attachments", attachments)
            .some("type", render.text(post.type()).strip());
    String card = render.fit(render.text(post.card()), ATTACHMENT_TEXT, Markup.CHAT);
    if (!card.isEmpty()) {
      object.with("props", Map.of("card", card));
    }
    if (post.priority().isPresent()) {
      object.with("priority", priority(post.priority().get(), render));
    }
    var response = sender.send(Request.json(Urls.of(url), object.bytes(), Duration.ZERO));
    return SendResults.judge(response, response.body(), "channel \"" + channel + "\": ");
  }

  private static Map<String, @Nullable Object> attachment(Attachment attachment, Renderer render) {
    var object = new JsonObject();
    for (Map.Entry<String, MessageField> each : attachment.texts().entrySet()) {
      object.some(
          each.getKey(), render.fit(render.text(each.getValue()), ATTACHMENT_TEXT, Markup.CHAT));
    }
    var fields = new ArrayList<Object>();
    for (Field field : attachment.fields()) {
      fields.add(
          new JsonObject()
              .with("title", render.text(field.title()))
              .with("value", render.fit(render.text(field.value()), ATTACHMENT_TEXT, Markup.CHAT))
              .with("short", field.isShort().orElse(false))
              .map());
    }
    return object.some("fields", fields).map();
  }

  private static Map<String, @Nullable Object> priority(Priority priority, Renderer render) {
    String text = render.text(priority.priority()).strip().toLowerCase(Locale.ROOT);
    String urgency = URGENCIES.contains(text) ? text : "standard";
    return new JsonObject()
        .with("priority", urgency)
        .some("requested_ack", priority.requestedAck() && !urgency.equals("standard"))
        .some("persistent_notifications", priority.persistent() && urgency.equals("urgent"))
        .map();
  }
}
