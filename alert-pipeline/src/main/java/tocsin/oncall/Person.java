package tocsin.oncall;

import java.text.Normalizer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A person who can be on call.
///
/// @param aliases other names and addresses, for calendars
/// @param contacts how they are notified, earliest first
public record Person(String name, List<String> aliases, List<Contact> contacts) {
  /// One way to reach the person.
  ///
  /// @param after the time since a schedule reached the person
  public record Contact(String receiver, Duration after, Optional<Duration> every) {}

  public Person {
    aliases = List.copyOf(aliases);

    contacts = contacts.stream().sorted(Comparator.comparing(Contact::after)).toList();
  }

  public Person(String name, List<Contact> contacts) {
    this(name, List.of(), contacts);
  }

  /// Equal for all spellings of a name or alias.
  public static String key(String text) {
    return Normalizer.normalize(text.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }
}
