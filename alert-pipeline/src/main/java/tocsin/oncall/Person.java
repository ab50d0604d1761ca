package tocsin.oncall;

import java.text.Normalizer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A person who can be on call.
///
/// @param aliases other names and addresses, for calendars
/// @param contacts how they are notified, earliest first
public record Person(String name, List<String> aliases, List<Contact> contacts) {
  /// One way to reach the person.
  ///
  /// @param after the time since a step reached the person
  public record Contact(
      String receiver, Duration after, Optional<Duration> every, StepFilter filter) {}

  public Person {
    aliases = List.copyOf(aliases);

    contacts = contacts.stream().sorted(Comparator.comparing(Contact::after)).toList();
  }

  boolean has(String receiver) {
    return contacts.stream().anyMatch(contact -> contact.receiver().equals(receiver));
  }

  /// The contacts as steps.
  List<Step> steps() {
    return contacts.stream()
        .map(each ->
            new Step(
                new Step.ToReceiver(each.receiver()), each.after(), each.every(), each.filter()))
        .toList();
  }

  /// Whether a text is the person's name or an alias, in any case.
  public boolean isCalled(String text) {
    return Stream.concat(Stream.of(name), aliases.stream())
        .map(Person::key)
        .anyMatch(key(text)::equals);
  }

  /// Equal for all spellings of a name or alias.
  public static String key(String text) {
    return Normalizer.normalize(text.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }
}
