package tocsin.history;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Spliterators;
import java.util.function.Consumer;

/// Merges the matching events of all segments by time. A block is read only once it could hold the
/// next event.
final class EventScan extends Spliterators.AbstractSpliterator<StoredEvent> {
  /// Limits the encoded size of the events read ahead. Beyond it, they may be out of order.
  private static final int MAX_BUFFERED_BYTES = 2 << 20;

  private record Buffered(StoredEvent stored, int bytes) {}

  private final EventQuery query;
  private final boolean newestFirst;
  private final PriorityQueue<Segment.Span> unread;
  private final PriorityQueue<Buffered> buffered;
  private int bufferedBytes;
  private byte[] block = new byte[0];

  EventScan(Collection<Segment> segments, EventQuery query, boolean newestFirst) {
    super(Long.MAX_VALUE, ORDERED);
    this.query = query;
    this.newestFirst = newestFirst;
    Comparator<Buffered> order = Comparator.comparing(each -> each.stored().position());
    this.buffered = new PriorityQueue<>(newestFirst ? order.reversed() : order);
    this.unread =
        new PriorityQueue<>(
            Comparator.comparingLong(span -> newestFirst ? -span.newest() : span.oldest()));
    segments.forEach(segment -> unread.addAll(segment.spans(index -> index.mayMatch(query))));
  }

  @Override
  public boolean tryAdvance(Consumer<? super StoredEvent> action) {
    while (!unread.isEmpty()
        && bufferedBytes < MAX_BUFFERED_BYTES
        && mayComeNext(unread.element())) {
      read(unread.remove());
    }
    Buffered next = buffered.poll();
    if (next == null) {
      return false;
    }
    bufferedBytes -= next.bytes();
    action.accept(next.stored());
    return true;
  }

  private boolean mayComeNext(Segment.Span span) {
    if (buffered.isEmpty()) {
      return true;
    }
    long next = buffered.element().stored().event().at().toEpochMilli();
    return newestFirst ? span.newest() >= next : span.oldest() <= next;
  }

  private void read(Segment.Span span) {
    if (block.length < span.length()) {
      block = new byte[span.length() + span.length() / 4];
    }
    try {
      span.segment().read(span.offset(), span.length(), block);
    } catch (IOException _) {
      span.segment().markUnreadable(); // has no effect if retention has just deleted it
      return;
    }
    for (var record = new Records(block, span.length()); record.next(); ) {
      try {
        offer(span, record);
      } catch (IllegalArgumentException _) {
        span.segment().markUnreadable();
      }
    }
  }

  private void offer(Segment.Span span, Records record) {
    Event event = query.select(record);
    if (event != null) {
      Segment.Id id = span.segment().id;
      var position =
          new StoredEvent.Position(
              event.at(), id.member().hashCode(), id.number(), span.offset() + record.offset());
      buffered.add(new Buffered(new StoredEvent(event, id.member(), position), record.size()));
      bufferedBytes += record.size();
    }
  }
}
