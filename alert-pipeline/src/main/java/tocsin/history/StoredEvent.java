package tocsin.history;

import com.google.common.collect.ComparisonChain;
import java.time.Instant;

/// An event, with the name of the member that recorded it.
public record StoredEvent(Event event, String member, Position position) {
  /// Orders events in the same way on every member.
  ///
  /// @param member a hash of the member's name
  public record Position(Instant at, int member, long segment, int offset)
      implements Comparable<Position> {

    @Override
    public int compareTo(Position other) {
      return ComparisonChain.start()
          .compare(at, other.at)
          .compare(member, other.member)
          .compare(segment, other.segment)
          .compare(offset, other.offset)
          .result();
    }
  }
}
