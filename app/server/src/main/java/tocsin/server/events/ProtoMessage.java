package tocsin.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Builds a proto3 message in its binary and its JSON encoding. Fields with default values are
/// omitted.
final class ProtoMessage {
  private static final int LENGTH_DELIMITED = 2;

  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ByteArrayOutputStream binary = new ByteArrayOutputStream();

  ProtoMessage string(int field, String name, String value) {
    if (!value.isEmpty()) {
      json.put(name, value);
      bytes(field, value.getBytes(UTF_8));
    }
    return this;
  }

  ProtoMessage strings(int field, String name, List<String> values) {
    for (String value : values) {
      json.withArrayProperty(name).add(value);
      bytes(field, value.getBytes(UTF_8));
    }
    return this;
  }

  ProtoMessage uint32(int field, String name, int value) {
    return scalar(field, name, value, json.numberNode(value));
  }

  ProtoMessage uint64(int field, String name, long value) {
    return scalar(field, name, value, json.textNode(Long.toUnsignedString(value)));
  }

  /// Adds an element to a repeated field.
  ProtoMessage addUint64(int field, String name, long value) {
    json.withArrayProperty(name).add(Long.toUnsignedString(value));
    number(field, value);
    return this;
  }

  ProtoMessage bool(int field, String name, boolean value) {
    return scalar(field, name, value ? 1 : 0, json.booleanNode(value));
  }

  ProtoMessage constant(int field, String name, int number, String constant) {
    return scalar(field, name, number, json.textNode(constant));
  }

  ProtoMessage timestamp(int field, String name, Instant value) {
    json.put(name, value.toString());
    return secondsAndNanos(field, value.getEpochSecond(), value.getNano());
  }

  ProtoMessage duration(int field, String name, Duration value) {
    json.put(
        name, BigDecimal.valueOf(value.toMillis(), 3).toPlainString().replace(".000", "") + "s");
    return secondsAndNanos(field, value.toSeconds(), value.toNanosPart());
  }

  ProtoMessage message(int field, String name, ProtoMessage value) {
    json.set(name, value.json);
    bytes(field, value.toBinary());
    return this;
  }

  ProtoMessage messages(int field, String name, Stream<ProtoMessage> values) {
    values.forEachOrdered(value -> {
      json.withArrayProperty(name).add(value.json);
      bytes(field, value.toBinary());
    });
    return this;
  }

  byte[] toJson() {
    return json.toString().getBytes(UTF_8);
  }

  byte[] toBinary() {
    return binary.toByteArray();
  }

  private ProtoMessage secondsAndNanos(int field, long seconds, int nanos) {
    bytes(
        field,
        new ProtoMessage().uint64(1, "seconds", seconds).uint32(2, "nanos", nanos).toBinary());
    return this;
  }

  private ProtoMessage scalar(int field, String name, long value, JsonNode shown) {
    if (value != 0) {
      json.set(name, shown);
      number(field, value);
    }
    return this;
  }

  private void number(int field, long value) {
    varint((long) field << 3);
    varint(value);
  }

  private void bytes(int field, byte[] value) {
    varint(((long) field << 3) | LENGTH_DELIMITED);
    varint(value.length);
    binary.writeBytes(value);
  }

  private void varint(long value) {
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      binary.write((int) rest | 0x80);
    }
    binary.write((int) rest);
  }
}
