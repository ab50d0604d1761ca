package tocsin.history;

import java.time.Instant;
import java.util.Comparator;

/// An event, with the name of the member that recorded it.
public record StoredEvent(Event event, String member, Position position) {
  /// Orders events in the same way on every member.
  ///
  /// @param member a hash of the member's name
  public record Position(Instant at, int member, long segment, int offset)
      implements Comparable<Position> {
    private static final Comparator<Position> ORDER =
        Comparator.comparing(Position::at)
            .thenComparingInt(Position::member)
            .thenComparingLong(Position::segment)
            .thenComparingInt(Position::offset);

    @Override
    public int compareTo(Position other) {
      return ORDER.compare(this, other);
    }
  }
}
