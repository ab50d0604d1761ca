package tocsin.slack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Cut;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.layout.Message;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;

/// The templates of a message.
///
/// @param text shown above the attachment
record SlackMessage(
    String channel,
    MessageField username,
    MessageField iconEmoji,
    MessageField iconUrl,
    boolean linkNames,
    String text,
    Attachment attachment,
    BlockLayout layout,
    Optional<SlackButtons> buttons,
    Optional<SlackLayout> builtIn) {
  private static final int TITLE_RUNES = 1024;
  private static final TextLimit TEXT = new TextLimit(40_000, Unit.CHARACTERS);
  private static final TextLimit UPDATED_TEXT = new TextLimit(4_000, Unit.BYTES);

  private static final Pattern MENTION_OR_LINK = Pattern.compile("<[!@#/\\p{L}\\p{N}]");
  private static final List<String> MARKDOWN_IN = List.of("fallback", "pretext", "text");

  /// The one attachment.
  record Attachment(
      MessageField title,
      MessageField titleLink,
      MessageField pretext,
      MessageField text,
      MessageField fallback,
      MessageField callbackId,
      List<Field> fields,
      List<Action> actions,
      String imageUrl,
      String thumbUrl,
      MessageField footer,
      MessageField color,
      List<String> markdownIn) {
    /// Copies the lists.
    Attachment {
      fields = List.copyOf(fields);
      actions = List.copyOf(actions);
      markdownIn = markdownIn.isEmpty() ? MARKDOWN_IN : List.copyOf(markdownIn);
    }
  }

  /// A field of the attachment.
  record Field(String title, String value, boolean isShort) {}

  /// A button or a menu.
  record Action(
      String type,
      String text,
      String url,
      String style,
      String name,
      String value,
      Optional<Confirm> confirm) {}

  /// A confirmation dialog.
  record Confirm(String text, String title, String okText, String dismissText) {}

  /// What is rendered once for an attempt.
  ///
  /// @param blocks if there are none, the attachment is used
  /// @param message present with the built-in layout
  record Content(List<Map<String, Object>> blocks, Optional<Message> message) {
    Content withoutBlocks() {
      return new Content(List.of(), message);
    }
  }

  /// The user's blocks come first, and those of the built-in layout take their place if they fail.
  Content content(SendRequest request, Renderer plain) throws InterruptedException {
    List<Map<String, Object>> blocks = layout.render(request.notification(), plain);
    if (builtIn.isEmpty()) {
      return new Content(blocks, Optional.empty());
    }
    return blocks.isEmpty()
        ? builtIn.get().content(request, escaping(plain))
        : new Content(blocks, Optional.of(builtIn.get().beside(request)));
  }

  private static Renderer escaping(Renderer plain) {
    return plain.escaping(SlackMessage::disarm, "__subject");
  }

  /// The body of a message, without channel and thread.
  ///
  /// @param isUpdate whether it is for `chat.update`, which accepts less text
  JsonObject body(Notification notification, Renderer plain, Content content, boolean isUpdate) {
    Renderer render = escaping(plain);
    TextLimit limit = isUpdate ? UPDATED_TEXT : TEXT;
    String messageText = render.fit(render.text(text), limit, SlackMessage::escape);
    JsonObject body =
        new JsonObject()
            .some("username", render.text(username))
            .some("icon_emoji", render.text(iconEmoji))
            .some("icon_url", render.text(iconUrl))
            .some("link_names", linkNames)
            .some("text", messageText);
    if (builtIn.isPresent()) {
      body.with("unfurl_links", false).with("unfurl_media", false);
    }
    if (isUpdate && (builtIn.isPresent() || !layout.isEmpty())) {
      // An update keeps the parts that it omits.
      body.with("blocks", List.of()).with("attachments", List.of());
    }
    Optional<Map<String, Object>> actions = buttons.flatMap(found -> found.block(notification));
    if (content.blocks().isEmpty()) {
      Map<String, @Nullable Object> only = attachment(render, messageText);
      var attachments = new ArrayList<Object>();
      if (builtIn.isPresent() && content.message().isPresent()) {
        attachments.addAll(builtIn.get().complete(only, content.message().get(), render));
      } else {
        attachments.add(only);
      }
      // Top-level blocks would hide the text, and put the buttons above the attachment.
      actions.ifPresent(block -> attachments.add(Map.of("blocks", List.of(block))));
      return body.with("attachments", attachments);
    }
    List<Map<String, Object>> all =
        Stream.concat(content.blocks().stream(), actions.stream()).toList();
    String preview =
        messageText.isBlank() ? limit.cut(escape(pushText(content, plain))) : messageText;
    var attachments = new ArrayList<Object>();
    if (layout.colored()) {
      attachments.add(
          new JsonObject()
              .some("color", hex(render.text(attachment.color())))
              .with("fallback", preview)
              .with("blocks", all)
              .map());
    } else {
      body.with("text", preview).with("blocks", all);
    }
    if (layout.isEmpty()
        && builtIn
            .filter(found -> !Collections.disjoint(found.own(), SlackLayout.TRAILING))
            .isPresent()) {
      Map<String, @Nullable Object> trailing = attachment(render, preview);
      trailing.keySet().removeAll(Set.of("title", "title_link", "pretext", "text"));
      attachments.add(trailing);
    }
    return body.some("attachments", attachments);
  }

  private String pushText(Content content, Renderer plain) {
    return content
        .message()
        .flatMap(message -> builtIn.map(found -> found.pushText(message, plain)))
        .orElseGet(() -> plain.required(attachment.fallback()));
  }

  private Map<String, @Nullable Object> attachment(Renderer render, String messageText) {
    var fields = new ArrayList<Object>();
    for (Field field : attachment.fields()) {
      String title = render.text(field.title());
      String value = render.text(field.value());
      // An empty field shows nothing in Slack, and Rocket.Chat refuses its message.
      if (!title.isEmpty() || !value.isEmpty()) {
        JsonObject texts = new JsonObject().with("title", title).with("value", value);
        fields.add(texts.with("short", field.isShort()).map());
      }
    }
    var actions = new ArrayList<Object>();
    for (Action action : attachment.actions()) {
      Map<String, @Nullable Object> rendered = action(action, render);
      // An incomplete action would make the whole attachment invalid.
      if (!"".equals(rendered.get("type")) && !"".equals(rendered.get("text"))) {
        actions.add(rendered);
      }
    }
    String pretext = render.fit(render.text(attachment.pretext()), TEXT, SlackMessage::escape);
    String body = render.fit(render.text(attachment.text()), TEXT, SlackMessage::escape);
    String title =
        fields.isEmpty()
            ? render.title(attachment.title(), messageText + pretext + body)
            : render.text(attachment.title());
    return new JsonObject()
        .some("title", Cut.toRunes(title, TITLE_RUNES))
        .some("title_link", render.text(attachment.titleLink()))
        .some("pretext", pretext)
        .with("text", body)
        .with("fallback", render.text(attachment.fallback()))
        .with("callback_id", render.text(attachment.callbackId()))
        .some("fields", fields)
        .some("actions", actions)
        .some("image_url", render.text(attachment.imageUrl()))
        .some("thumb_url", render.text(attachment.thumbUrl()))
        .with("footer", render.text(attachment.footer()))
        .some("color", render.text(attachment.color()))
        .some("mrkdwn_in", attachment.markdownIn())
        .map();
  }

  private static Map<String, @Nullable Object> action(Action action, Renderer render) {
    JsonObject object =
        new JsonObject()
            .with("type", render.text(action.type()))
            .with("text", render.text(action.text()))
            .some("url", render.text(action.url()))
            .some("style", render.text(action.style()))
            .some("name", render.text(action.name()))
            .some("value", render.text(action.value()));
    if (action.confirm().isPresent()) {
      Confirm confirm = action.confirm().get();
      object.with(
          "confirm",
          new JsonObject()
              .with("text", render.text(confirm.text()))
              .some("title", render.text(confirm.title()))
              .some("ok_text", render.text(confirm.okText()))
              .some("dismiss_text", render.text(confirm.dismissText()))
              .map());
    }
    return object.map();
  }

  /// An attachment with blocks needs a hexadecimal colour.
  private static String hex(String color) {
    return switch (color.strip()) {
      case "good" -> "#2eb886";
      case "warning" -> "#daa038";
      case "danger" -> "#a30200";
      default -> color;
    };
  }

  /// Slack escapes the same three characters as HTML. A bare `@channel` is a mention with
  /// `link_names`.
  static String escape(String text) {
    return Markup.CHAT.escape(HtmlMarkup.INSTANCE.escape(text));
  }

  /// Text without a mention or link stays exactly as Alertmanager sends it.
  private static String disarm(String text) {
    return MENTION_OR_LINK.matcher(text).find() ? escape(text) : Markup.CHAT.escape(text);
  }
}
