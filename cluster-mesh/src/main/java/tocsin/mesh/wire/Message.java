package tocsin.mesh.wire;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/// A transport message. Each side sends a greeting first.
sealed interface Message {
  /// Larger messages are rejected before allocation.
  int LARGEST = 33 << 20;

  /// The most that a peer can make this member read before it is admitted.
  int LARGEST_GREETING = 4 << 10;

  /// The protocol version. Released members reject any other, so extend the protocol through
  /// [Capabilities] instead of raising it.
  int VERSION = 1;

  /// Identifies the sender.
  ///
  /// @param address its advertised `host:port`
  record Greeting(int version, String label, String name, String address) implements Message {}

  /// A message for the handler of a subject. It needs a response unless `id` is zero.
  record Request(long id, String subject, byte[] content) implements Message {}

  /// The response to a request.
  record Answer(long id, Outcome outcome, byte[] content) implements Message {}

  /// The status of a response.
  enum Outcome {
    /// The request succeeded.
    TAKEN(0),
    /// The subject has no handler.
    NO_LISTENER(1),
    /// The handler failed.
    FAILED(2);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }
  }

  /// Writes a message, without its length.
  static void write(Message message, ByteBuf out) {
    switch (message) {
      case Greeting(var version, var label, var name, var address) -> {
        out.writeByte(1).writeInt(version);
        text(label, out);
        text(name, out);
        text(address, out);
      }
      case Request(var id, var subject, var content) -> {
        out.writeByte(2).writeLong(id);
        text(subject, out);
        out.writeBytes(content);
      }
      case Answer(var id, var outcome, var content) ->
          out.writeByte(3).writeLong(id).writeByte(outcome.code).writeBytes(content);
    }
  }

  private static void text(String text, ByteBuf out) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeShort(bytes.length).writeBytes(bytes);
  }

  /// Decodes a message that fills the buffer.
  ///
  /// @throws IllegalArgumentException if it is malformed
  static Message read(ByteBuf in) {
    try {
      byte kind = in.readByte();
      return switch (kind) {
        case 1 -> {
          // Checked first, because another version may have other fields.
          int version = in.readInt();
          if (version != VERSION) {
            throw new ProtocolVersionException(version);
          }
          var greeting = new Greeting(version, text(in), text(in), text(in));
          if (in.isReadable()) {
            throw new IllegalArgumentException("unexpected data after the greeting");
          }
          yield greeting;
        }
        case 2 -> new Request(in.readLong(), text(in), rest(in));
        case 3 -> new Answer(in.readLong(), outcome(in.readByte()), rest(in));
        default -> throw new IllegalArgumentException("unknown message type: " + kind);
      };
    } catch (IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the message is truncated", e);
    }
  }

  private static Outcome outcome(byte code) {
    for (Outcome each : Outcome.values()) {
      if (each.code == code) {
        return each;
      }
    }
    throw new IllegalArgumentException("unknown response status: " + code);
  }

  private static String text(ByteBuf in) {
    int length = in.readUnsignedShort();
    if (length > in.readableBytes()) {
      throw new IllegalArgumentException("a string of " + length + " bytes is truncated");
    }
    return in.readCharSequence(length, StandardCharsets.UTF_8).toString();
  }

  private static byte[] rest(ByteBuf in) {
    byte[] rest = new byte[in.readableBytes()];
    in.readBytes(rest);
    return rest;
  }
}
