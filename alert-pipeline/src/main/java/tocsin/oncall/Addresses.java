package tocsin.oncall;

import java.util.Optional;

/// The names under which a page by hand goes to a person or a schedule. Each acts as a receiver
/// that has no integration, and one step to that person or schedule.
public final class Addresses {
  private static final String PERSON = "person:";
  private static final String SCHEDULE = "schedule:";

  private Addresses() {}

  /// The address of a person, whose name has the prefix of their file.
  public static String ofPerson(String name) {
    return PERSON + name;
  }

  public static String ofSchedule(String name) {
    return SCHEDULE + name;
  }

  /// The name of the person or the schedule; empty if this is no address.
  public static Optional<String> nameIn(String address) {
    return address.startsWith(PERSON) || address.startsWith(SCHEDULE)
        ? Optional.of(address.substring(address.indexOf(':') + 1))
        : Optional.empty();
  }

  public static boolean isSchedule(String address) {
    return address.startsWith(SCHEDULE);
  }
}
