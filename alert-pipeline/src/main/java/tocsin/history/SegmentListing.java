package tocsin.history;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// The segments that a member offers to its peers, newest first.
///
/// @param version changes whenever the member writes an event
/// @param at the member's time before it flushed its queue
record SegmentListing(long version, Instant at, List<Item> items) {
  /// @param newest the time of its newest event, in epoch milliseconds
  record Item(Segment.Id id, String host, int length, long newest) {}

  static SegmentListing of(long version, Instant at, EventStore store) {
    return new SegmentListing(
        version,
        at,
        store.segments().stream()
            .map(each ->
                new Item(each.id, store.host(each.id.member()), each.length(), each.newest()))
            .sorted(Comparator.comparingLong(Item::newest).reversed())
            .toList());
  }

  byte[] encode() {
    var fields = new FieldWriter(1).number(version).instant(at).number(items.size());
    items.forEach(item ->
        fields
            .text(item.id().member())
            .number(item.id().number())
            .text(item.host())
            .number(item.length())
            .number(item.newest()));
    return fields.bytes();
  }

  static SegmentListing decode(byte[] bytes) {
    var fields = new FieldReader(bytes, 1);
    long version = fields.number();
    Instant at = fields.instant();
    var items = new Item[fields.count(5)];
    Arrays.setAll(
        items,
        _ ->
            new Item(
                new Segment.Id(fields.text(), fields.number()),
                fields.text(),
                (int) fields.number(),
                fields.number()));
    return new SegmentListing(version, at, List.of(items));
  }
}
