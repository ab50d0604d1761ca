package tocsin.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// A replication message about one map.
sealed interface Frame {
  /// Larger frames are rejected without decoding.
  int LARGEST = 32 << 20;

  String map();

  /// Entries that changed, to be acknowledged by `number` once they are on disk.
  record Delta(String map, long number, List<byte[]> entries) implements Frame {}

  /// Acknowledges that a delta is durable.
  ///
  /// @param whole whether every entry could be decoded
  record Ack(String map, long number, boolean whole) implements Frame {}

  /// Acknowledges a delta of a contended map.
  ///
  /// @param winners the sender's entries that won the merge against entries of the delta
  record ConflictReply(Ack ack, List<byte[]> winners) implements Frame {
    @Override
    public String map() {
      return ack.map();
    }
  }

  /// The root of a map's digest, without the entries that have expired at `horizon`.
  ///
  /// @param horizon in epoch minutes
  /// @param count the number of entries
  /// @param wallMillis the sender's wall clock
  /// @param answer whether this is a reply, which needs no reply itself
  /// @param authority whether entries that the sender lacks were deleted
  record Root(
      String map,
      long horizon,
      long root,
      long count,
      long wallMillis,
      boolean answer,
      boolean authority)
      implements Frame {}

  /// The child sums of nodes that differed.
  record Nodes(String map, long horizon, List<Sums> nodes) implements Frame {}

  /// A node and the sums of its children.
  record Sums(DigestTree.Node node, long[] children) {}

  /// The entry hashes below nodes that differed.
  ///
  /// @param answer whether this is a reply
  /// @param authority whether entries that the sender lacks were deleted
  record Items(String map, long horizon, boolean answer, boolean authority, List<Listing> listings)
      implements Frame {}

  /// A node with the key hash and the full hash of each entry below it.
  record Listing(DigestTree.Node node, long[] places, long[] hashes) {}

  /// Asks for entries by the hashes of their keys.
  record Want(String map, long[] places) implements Frame {}

  /// One step of [RepairRounds]. Sent only to peers with [Mesh#REPAIR_ROUNDS].
  ///
  /// @param nodes the nodes to describe
  /// @param places the key hashes of the entries to return
  record Pull(String map, long number, List<DigestTree.Node> nodes, long[] places)
      implements Frame {}

  /// The reply to a [Pull], with sums or a listing for each of its nodes.
  ///
  /// @param served for how many of its places, from the first on, it has the entries
  record Pulled(
      String map,
      long number,
      boolean authority,
      List<Sums> sums,
      List<Listing> listings,
      int served,
      List<byte[]> entries)
      implements Frame {}

  /// The reply to a [Pull] from a member that has yet to open the map.
  record NotOpen(String map, long number) implements Frame {}

  static byte[] encode(Frame frame) {
    return switch (frame) {
      case Delta(var map, var number, var entries) -> {
        FieldWriter out = new FieldWriter(1).text(map).number(number).number(entries.size());
        entries.forEach(out::block);
        yield out.bytes();
      }
      case Ack(var map, var number, var whole) ->
          new FieldWriter(2).text(map).number(number).flag(whole).bytes();
      case Root root ->
          new FieldWriter(3)
              .text(root.map())
              .signed(root.horizon())
              .fixed(root.root())
              .number(root.count())
              .signed(root.wallMillis())
              .flag(root.answer())
              .flag(root.authority())
              .bytes();
      case Nodes(var map, var horizon, var nodes) ->
          sums(new FieldWriter(4).text(map).signed(horizon), nodes).bytes();
      case ConflictReply(var ack, var winners) -> {
        FieldWriter out =
            new FieldWriter(7)
                .text(ack.map())
                .number(ack.number())
                .flag(ack.whole())
                .number(winners.size());
        winners.forEach(out::block);
        yield out.bytes();
      }
      case Items items -> encode(items);
      case Pull(var map, var number, var nodes, var places) -> {
        FieldWriter out = new FieldWriter(8).text(map).number(number).number(nodes.size());
        nodes.forEach(node -> node(out, node));
        yield fixed(out.number(places.length), places).bytes();
      }
      case Pulled reply -> {
        FieldWriter out =
            new FieldWriter(9).text(reply.map()).number(reply.number()).flag(reply.authority());
        listings(sums(out, reply.sums()), reply.listings());
        out.number(reply.served()).number(reply.entries().size());
        reply.entries().forEach(out::block);
        yield out.bytes();
      }
      case NotOpen(var map, var number) -> new FieldWriter(10).text(map).number(number).bytes();
      case Want(var map, var places) ->
          fixed(new FieldWriter(6).text(map).number(places.length), places).bytes();
    };
  }

  private static byte[] encode(Items items) {
    FieldWriter out =
        new FieldWriter(5)
            .text(items.map())
            .signed(items.horizon())
            .flag(items.answer())
            .flag(items.authority());
    return listings(out, items.listings()).bytes();
  }

  private static FieldWriter sums(FieldWriter out, List<Sums> nodes) {
    out.number(nodes.size());
    nodes.forEach(sums -> fixed(node(out, sums.node()), sums.children()));
    return out;
  }

  private static FieldWriter listings(FieldWriter out, List<Listing> listings) {
    out.number(listings.size());
    for (Listing listing : listings) {
      node(out, listing.node()).number(listing.places().length);
      fixed(fixed(out, listing.places()), listing.hashes());
    }
    return out;
  }

  private static FieldWriter node(FieldWriter out, DigestTree.Node node) {
    return out.number(node.level()).number(node.index());
  }

  private static FieldWriter fixed(FieldWriter out, long[] values) {
    for (long value : values) {
      out.fixed(value);
    }
    return out;
  }

  /// Decodes a frame.
  ///
  /// @throws IllegalArgumentException if it is malformed
  static Frame decode(byte[] bytes) {
    var in = new FieldReader(bytes, 10);
    String map = in.text();
    Frame frame =
        switch (in.version()) {
          case 1 -> new Delta(map, in.number(), entries(in));
          case 2 -> new Ack(map, in.number(), in.flag());
          case 3 ->
              new Root(
                  map, in.signed(), in.fixed(), in.number(), in.signed(), in.flag(), in.flag());
          case 4 -> new Nodes(map, in.signed(), nodes(in));
          case 5 -> new Items(map, in.signed(), in.flag(), in.flag(), listings(in));
          case 6 -> new Want(map, fixed(in, in.count(Long.BYTES)));
          case 7 -> new ConflictReply(new Ack(map, in.number(), in.flag()), entries(in));
          case 8 ->
              new Pull(
                  map,
                  in.number(),
                  IntStream.range(0, in.count(2)).mapToObj(_ -> node(in)).toList(),
                  fixed(in, in.count(Long.BYTES)));
          case 9 ->
              new Pulled(
                  map,
                  in.number(),
                  in.flag(),
                  nodes(in),
                  listings(in),
                  (int) in.number(),
                  entries(in));
          case 10 -> new NotOpen(map, in.number());
          default -> throw new IllegalArgumentException("unknown frame type: " + in.version());
        };
    in.end();
    return frame;
  }

  private static List<byte[]> entries(FieldReader in) {
    int count = in.count(1);
    var entries = new ArrayList<byte[]>(count);
    for (int i = 0; i < count; i++) {
      entries.add(in.block());
    }
    return entries;
  }

  private static List<Sums> nodes(FieldReader in) {
    int count = in.count(DigestTree.WIDTH * Long.BYTES);
    var nodes = new ArrayList<Sums>(count);
    for (int i = 0; i < count; i++) {
      DigestTree.Node node = node(in);
      if (node.level() == DigestTree.LEAVES) {
        throw new IllegalArgumentException("a leaf has no children");
      }
      nodes.add(new Sums(node, fixed(in, DigestTree.WIDTH)));
    }
    return nodes;
  }

  private static List<Listing> listings(FieldReader in) {
    int count = in.count(3);
    var listings = new ArrayList<Listing>(count);
    for (int i = 0; i < count; i++) {
      DigestTree.Node node = node(in);
      int items = in.count(2 * Long.BYTES);
      listings.add(new Listing(node, fixed(in, items), fixed(in, items)));
    }
    return listings;
  }

  private static DigestTree.Node node(FieldReader in) {
    long level = in.number();
    long index = in.number();
    if (level < 0 || level > DigestTree.LEAVES || index != (int) index) {
      throw new IllegalArgumentException("no node " + index + " at level " + level);
    }
    return new DigestTree.Node((int) level, (int) index);
  }

  private static long[] fixed(FieldReader in, int count) {
    long[] values = new long[count];
    for (int i = 0; i < count; i++) {
      values[i] = in.fixed();
    }
    return values;
  }
}
