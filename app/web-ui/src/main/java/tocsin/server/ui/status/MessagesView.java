package tocsin.server.ui.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.PreviewService;
import tocsin.server.member.services.PreviewService.Previewed;
import tocsin.server.ui.page.RouteText;
import tocsin.server.ui.status.ReceiverPage.Choice;

/// The previews on a receiver's page.
record MessagesView(List<Choice> groups, List<Card> cards) {
  private static final int MAX_GROUPS = 200;
  private static final String EXAMPLE = "example";

  record Card(Previewed shown) {
    String title() {
      return shown.place().integration() + "[" + shown.place().index() + "]";
    }

    String subjectName() {
      return switch (shown.place().integration()) {
        case "email" -> "Subject";
        case "slack", "discord", "telegram", "msteamsv2", "googlechat" -> "Push text";
        default -> "Title";
      };
    }

    boolean hasText() {
      return !shown.message().paragraphs().isEmpty();
    }
  }

  /// Empty if the receiver has no message with a preview that the caller may see. A receiver
  /// without groups of its own, such as a step's, is shown with those of others.
  ///
  /// @param own the keys of its groups
  /// @param asked the key of a group; by default the first
  static Optional<MessagesView> of(
      PreviewService previews, String receiver, List<String> own, String asked)
      throws InterruptedException {
    List<Previewed> examples = previews.preview(RequestScope.current(), receiver, "");
    if (examples.isEmpty()) {
      return Optional.empty();
    }
    Set<String> ownKeys = Set.copyOf(own);
    List<String> keys =
        previews.currentGroups(RequestScope.current()).stream()
            .filter(key -> own.isEmpty() || ownKeys.contains(key))
            .toList();
    String wanted = asked.isEmpty() && !keys.isEmpty() ? keys.getFirst() : asked;
    List<Previewed> real =
        keys.contains(wanted)
            ? previews.preview(RequestScope.current(), receiver, wanted)
            : List.of();
    var choices = new ArrayList<>(List.of(new Choice(EXAMPLE, "Example alerts", real.isEmpty())));
    keys.stream()
        .limit(MAX_GROUPS)
        .forEach(key ->
            choices.add(
                new Choice(key, RouteText.group(key), !real.isEmpty() && key.equals(wanted))));
    return Optional.of(
        new MessagesView(
            choices, (real.isEmpty() ? examples : real).stream().map(Card::new).toList()));
  }

  boolean hasMail() {
    return cards.stream().anyMatch(card -> !card.shown().message().html().isEmpty());
  }
}
