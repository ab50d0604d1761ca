package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;

/// A protobuf message from one of Alertmanager's snapshot files, with access by field number.
/// Absent fields have their proto3 defaults.
final class SnapshotMessage {
  private final Map<Integer, List<byte[]>> blocks = new HashMap<>();
  private final Map<Integer, List<Long>> numbers = new HashMap<>();

  /// Converts one record of a file.
  interface Decoder<T> {
    List<T> decode(SnapshotMessage record) throws CorruptDataException;
  }

  private SnapshotMessage(byte[] bytes) throws CorruptDataException {
    var in = new ProtoIn(bytes);
    while (in.next()) {
      switch (in.wire()) {
        case ProtoIn.BYTES -> append(blocks, in.field(), in.raw());
        case ProtoIn.VARINT -> append(numbers, in.field(), in.varint());
        default -> in.skip();
      }
    }
  }

  private static <T> void append(Map<Integer, List<T>> fields, int field, T value) {
    fields.computeIfAbsent(field, _ -> new ArrayList<>()).add(value);
  }

  /// Decodes a file, which is a sequence of messages that each follow their length.
  static <T> List<T> decodeAll(byte[] file, Decoder<T> decoder) throws CorruptDataException {
    var decoded = new ArrayList<T>();
    var in = new ProtoIn(file);
    for (int record = 1; in.position() < file.length; record++) {
      int start = in.position();
      try {
        decoded.addAll(decoder.decode(next(in)));
      } catch (CorruptDataException | DateTimeException | ArithmeticException e) {
        throw new CorruptDataException(
            "record %d at byte %d is damaged (%s)".formatted(record, start, e.getMessage()), e);
      }
    }
    return decoded;
  }

  private static SnapshotMessage next(ProtoIn in) throws CorruptDataException {
    long length = in.varint();
    int from = in.position();
    if (length < 0 || length > in.end() - from) {
      throw new CorruptDataException("the file ends inside the record");
    }
    in.pass((int) length);
    return new SnapshotMessage(Arrays.copyOfRange(in.bytes(), from, in.position()));
  }

  List<SnapshotMessage> messages(int field) throws CorruptDataException {
    var messages = new ArrayList<SnapshotMessage>();
    for (byte[] block : blocks.getOrDefault(field, List.of())) {
      messages.add(new SnapshotMessage(block));
    }
    return messages;
  }

  SnapshotMessage required(int field, String name) throws CorruptDataException {
    List<SnapshotMessage> found = messages(field);
    if (found.isEmpty()) {
      throw new CorruptDataException(name + " is missing");
    }
    return found.getLast();
  }

  Instant time(int field, String name) throws CorruptDataException {
    SnapshotMessage time = required(field, name);
    Instant instant = Instant.ofEpochSecond(time.number(1), time.number(2));
    int year = instant.atZone(ZoneOffset.UTC).getYear();
    if (year < 0 || year > 20_000) {
      throw new CorruptDataException(name + " is out of range");
    }
    return instant;
  }

  String text(int field) {
    List<byte[]> found = blocks.get(field);
    return found == null ? "" : new String(found.getLast(), UTF_8);
  }

  long number(int field) {
    return numbers.getOrDefault(field, List.of(0L)).getLast();
  }

  /// A repeated integer field, packed or not.
  Set<Long> numbers(int field) throws CorruptDataException {
    var all = new HashSet<>(numbers.getOrDefault(field, List.of()));
    for (byte[] packed : blocks.getOrDefault(field, List.of())) {
      var in = new ProtoIn(packed);
      while (in.position() < packed.length) {
        all.add(in.varint());
      }
    }
    return all;
  }
}
