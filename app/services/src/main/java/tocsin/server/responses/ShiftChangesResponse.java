package tocsin.server.responses;

import java.time.Instant;
import java.util.List;

/// A new override, and the shifts that it has changed.
public record ShiftChangesResponse(
    String id, String schedule, List<Change> changes, List<String> warnings) {
  /// A period in which other people are on call.
  public record Change(Instant startsAt, Instant endsAt, List<String> before, List<String> after) {
    /// Such as `ben instead of ana`.
    public String words() {
      return names(after) + " instead of " + names(before);
    }

    private static String names(List<String> people) {
      return people.isEmpty() ? "nobody" : String.join(" and ", people);
    }
  }
}
