package tocsin.layout;

import java.util.function.Predicate;

/// How much a provider's message can hold.
///
/// @param maxAlerts how many alerts its readers would want to see listed
/// @param maxLines the same, including the similar alerts that take one line each
/// @param maxText the characters of one annotation
/// @param fits draws a message, and says whether the provider would accept it
public record Room(int maxAlerts, int maxLines, int maxText, Predicate<Message> fits) {
  /// That of a chat, where a long message pushes the others out of sight.
  public static Room ofChat(Predicate<Message> fits) {
    return new Room(20, 100, 2_500, fits);
  }
}
