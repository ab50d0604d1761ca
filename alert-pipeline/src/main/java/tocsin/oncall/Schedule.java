package tocsin.oncall;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.Scope;

/// A configured schedule.
///
/// @param name with its team's prefix
/// @param scope the team that owns it; empty for the server
/// @param fallback the receiver that is notified while nobody is on call
/// @param people everybody in its file, by name
public record Schedule(
    String name,
    Optional<Scope> scope,
    ZoneId location,
    String fallback,
    List<Rotation> rotations,
    Map<String, Person> people,
    Reporting reporting,
    Optional<Calendar> calendar,
    Optional<Token> exportToken) {
  /// Where a calendar comes from. Only the reader of the configuration and a loader know more.
  public interface Feed {
    /// Changes with the address, and is the same on all members.
    int fingerprint();
  }

  /// A calendar with shifts.
  ///
  /// @param events none until the rosters add the stored ones
  public record Calendar(Feed feed, Duration refresh, List<CalendarEvent> events) {}

  /// Which alerts are raised about a schedule.
  ///
  /// @param labels including its team's
  public record Reporting(boolean changes, boolean problems, Labels labels) {
    /// A handoff is no fault, so it must not reach a route that pages unless that is wanted.
    public static final Reporting DEFAULT = new Reporting(false, true, Labels.EMPTY);
  }

  public Schedule {
    rotations = List.copyOf(rotations);
    people = Map.copyOf(people);
  }

  /// The person with this name or alias, in any case.
  public Optional<Person> find(String text) {
    return people.values().stream().filter(person -> person.isCalled(text)).findAny();
  }

  /// Whether a caller with this scope, or with none, may see it.
  public boolean isVisibleTo(Optional<Scope> caller) {
    return caller.isEmpty() || scope.filter(caller.get()::includes).isPresent();
  }

  Schedule withEvents(List<CalendarEvent> events) {
    return with(calendar.map(old -> new Calendar(old.feed(), old.refresh(), events)));
  }

  /// A copy with another calendar.
  public Schedule with(Optional<Calendar> other) {
    return new Schedule(
        name, scope, location, fallback, rotations, people, reporting, other, exportToken);
  }
}
