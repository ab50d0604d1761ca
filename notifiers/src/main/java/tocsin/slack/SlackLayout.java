package tocsin.slack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Cut;
import tocsin.integration.Renderer;
import tocsin.layout.Layout;
import tocsin.layout.Link;
import tocsin.layout.Message;
import tocsin.layout.Room;
import tocsin.layout.TextFormat;
import tocsin.notify.SendRequest;
import tocsin.slack.SlackMessage.Attachment;
import tocsin.slack.SlackMessage.Content;

/// Joins the built-in layout with the fields that the user has set.
///
/// A user's own `text` stays in the attachment that it was written for, where it has a colour bar
/// and Slack links its addresses. Any other message is drawn as blocks.
///
/// @param own the keys that the user has set. These replace parts of the layout, or add to it
record SlackLayout(Layout layout, Set<String> own, String messageText, Attachment attachment) {
  /// The fields that have no place in a block, and follow in an attachment.
  static final Set<String> TRAILING =
      Set.of("fields", "actions", "image_url", "thumb_url", "footer", "callback_id");

  private static final int MAX_TITLE = 500;
  private static final Room ROOM = Room.ofChat(MessageBlocks::fit);

  /// The message with its blocks, or without any if it needs the attachment. The layout's alerts
  /// take the place of a user's text that fails or renders empty.
  Content content(SendRequest request, Renderer render) throws InterruptedException {
    if (own.contains("text") && !render.text(attachment.text()).isBlank()) {
      return new Content(List.of(), Optional.of(layout.frame(request, ROOM)));
    }
    boolean wantsNoText = own.contains("text") && attachment.text().template().isEmpty();
    Message message = wantsNoText ? layout.frame(request, ROOM) : layout.compose(request, ROOM);
    var blocks = new ArrayList<Map<String, Object>>();
    if (!own.contains("color")) {
      ownSection(render.text(messageText), true, render).ifPresent(blocks::add);
    }
    if (own.contains("pretext")) {
      ownSection(
              render.text(attachment.pretext()),
              attachment.markdownIn().contains("pretext"),
              render)
          .ifPresent(blocks::add);
    }
    heading(message, render).ifPresent(blocks::add);
    blocks.addAll(MessageBlocks.of(message));
    return new Content(blocks, Optional.of(message));
  }

  /// The message for a user's blocks, which needs its alerts only if Slack refuses those.
  Message beside(SendRequest request) throws InterruptedException {
    return layout.compose(request, ROOM);
  }

  /// The text of a push notification, before escaping. A user's title may give neither the status
  /// nor the alert's name, so the headline follows it.
  String pushText(Message message, Renderer render) {
    if (own.contains("fallback")) {
      return render.required(attachment.fallback());
    }
    String title = own.contains("title") ? render.text(attachment.title()) : "";
    return title.isBlank()
        ? message.headline()
        : message.tone().mark(title.strip() + " · " + message.headline());
  }

  /// Gives an attachment the layout's heading and colour, and the message as plain text if it has
  /// no text. Returns it with any attachment for the links.
  List<Object> complete(Map<String, @Nullable Object> only, Message message, Renderer render) {
    only.put("title", message.tone().mark(title(message, render)));
    if (!own.contains("color")) {
      only.put("color", message.tone().colour());
    }
    if (!own.contains("fallback")) {
      only.put("fallback", SlackMessage.escape(pushText(message, render)));
    }
    if (String.valueOf(only.get("text")).isBlank()) {
      only.put("text", SlackMessage.escape(TextFormat.PLAIN.body(message)));
      only.remove("mrkdwn_in");
      return List.of(only);
    }
    String links = String.join(" · ", MessageBlocks.links(message.links()));
    return links.isEmpty()
        ? List.of(only)
        : List.of(only, Map.of("text", links, "mrkdwn_in", List.of("text")));
  }

  private String title(Message message, Renderer render) {
    String title = layout.title(message, attachment.title(), render, SlackMessage::escape);
    return Cut.toRunes(Cut.toOneLine(title).strip(), MAX_TITLE);
  }

  private Optional<Map<String, Object>> heading(Message message, Renderer render) {
    if (!own.contains("title") && !own.contains("title_link")) {
      return Optional.of(Map.of("type", "header", "text", MessageBlocks.plain(message.heading())));
    }
    String title = title(message, render);
    Optional<Link> link =
        own.contains("title_link")
            ? Link.of(title.replace(">", "&gt;"), render.text(attachment.titleLink()))
            : Optional.empty();
    return ownSection(
        "*" + message.tone().mark(link.map(MessageBlocks::link).orElse(title)) + "*", true, render);
  }

  /// Without `verbatim`, Slack would link addresses, but also turn a label's `@here` into a
  /// mention. So addresses are linked here.
  private Optional<Map<String, Object>> ownSection(String text, boolean isMarkup, Renderer render) {
    if (text.isBlank()) {
      return Optional.empty();
    }
    String linked = isMarkup ? Link.BARE.matcher(text).replaceAll("<$0>") : text;
    String fitted = render.fit(linked, MessageBlocks.SECTION, SlackMessage::escape);
    return Optional.of(
        MessageBlocks.section(
            isMarkup
                ? Map.of("type", "mrkdwn", "text", fitted, "verbatim", !own.contains("link_names"))
                : MessageBlocks.plain(fitted)));
  }
}
