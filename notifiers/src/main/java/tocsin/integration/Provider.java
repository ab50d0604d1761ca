package tocsin.integration;

import java.io.IOException;
import java.util.Optional;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Builds and sends the messages of one integration.
@FunctionalInterface
public interface Provider {
  /// Makes one delivery attempt. Blocks.
  ///
  /// @throws WordingException if the template of a destination or credential fails
  /// @throws IOException if the provider cannot be reached or a secret file cannot be read
  SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException;

  /// Whether the provider queues events without reporting their result, so that a group's firing
  /// and resolved events could overtake each other.
  default boolean mayReorderEvents() {
    return false;
  }

  /// The part of the URL that may be a template, or the empty string. Must not block.
  default String targetTemplate() {
    return "";
  }

  /// Whether a later notification can be an edit, with a rate limit of its own.
  default boolean editsMessages() {
    return false;
  }

  /// Whether a notification overwrites the text of the group's previous one. Queued events all go
  /// to the group's incident, which can show only the latest.
  default boolean replacesMessages() {
    return editsMessages() || mayReorderEvents();
  }

  /// The user's own server that it sends through, unless a secret already names that.
  default Optional<String> server() {
    return Optional.empty();
  }
}
