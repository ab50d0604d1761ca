package tocsin.mesh.swim;

import java.util.ArrayList;
import java.util.List;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// A membership packet.
///
/// @param speaker the sender's own state
/// @param rumours updates about other members, including the recipient
record Packet(Claim speaker, Payload payload, List<Claim> rumours) {
  /// A packet with more updates is rejected.
  static final int MAX_UPDATES = 8_192;

  /// The minimum encoded size of an update.
  private static final int SHORTEST = 5;

  Packet {
    rumours = List.copyOf(rumours);
  }

  /// The payload of a packet.
  sealed interface Payload {}

  /// A probe. It names its target, because another member may have taken over the address.
  record Ping(long number, String target) implements Payload {}

  /// The response to a probe, possibly relayed.
  record Ack(long number, String target) implements Payload {}

  /// The response to an indirect probe whose target did not respond.
  record Nack(long number, String target) implements Payload {}

  /// Requests an indirect probe.
  ///
  /// @param timeoutMillis the time after which to send a nack
  record PingFor(long number, String target, String address, long timeoutMillis)
      implements Payload {}

  /// A full state exchange: the updates list all members.
  record Sync(boolean answerWanted) implements Payload {}

  /// Carries only updates.
  record Gossip() implements Payload {}

  byte[] encode() {
    var out =
        switch (payload) {
          case Ping(var number, var target) -> start(1).number(number).text(target);
          case Ack(var number, var target) -> start(2).number(number).text(target);
          case Nack(var number, var target) -> start(3).number(number).text(target);
          case PingFor(var number, var target, var address, var timeout) ->
              start(4).number(number).text(target).text(address).number(timeout);
          case Sync(var wanted) -> start(5).flag(wanted);
          case Gossip() -> start(6);
        };
    out.number(rumours.size());
    rumours.forEach(rumour -> rumour.write(out));
    return out.bytes();
  }

  private FieldWriter start(int kind) {
    var out = new FieldWriter(kind);
    speaker.write(out);
    return out;
  }

  /// Decodes a packet.
  ///
  /// @param latest updates with a higher incarnation are ignored, because the maximum could never
  ///   be refuted
  /// @throws IllegalArgumentException if the packet is malformed
  static Packet decode(byte[] bytes, long latest) {
    var in = new FieldReader(bytes, 6);
    Claim speaker = Claim.read(in);
    Payload payload =
        switch (in.version()) {
          case 1 -> new Ping(in.number(), in.text());
          case 2 -> new Ack(in.number(), in.text());
          case 3 -> new Nack(in.number(), in.text());
          case 4 -> new PingFor(in.number(), in.text(), in.text(), in.number());
          case 5 -> new Sync(in.flag());
          case 6 -> new Gossip();
          default -> throw new IllegalArgumentException("unknown packet type: " + in.version());
        };
    int count = in.count(SHORTEST);
    if (count > MAX_UPDATES) {
      throw new IllegalArgumentException(count + " updates exceed the limit of a packet");
    }
    var rumours = new ArrayList<Claim>(count);
    for (int i = 0; i < count; i++) {
      Claim rumour = Claim.read(in);
      if (rumour.incarnation() <= latest) {
        rumours.add(rumour);
      }
    }
    in.end();
    if (speaker.incarnation() > latest) {
      throw new IllegalArgumentException("the incarnation is too far in the future");
    }
    return new Packet(speaker, payload, rumours);
  }
}
