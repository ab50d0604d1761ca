package tocsin.server.member.health;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// One member's faults, as a message. A member with faults sends its report, and the peer replies
/// with its own after it has tried the same storages.
///
/// @param isWorking whether the member evaluates and sends, and has not stepped aside
record Report(boolean isWorking, Set<Fault> faults) {
  private static final int VERSION = 1;

  byte[] encode() {
    var out = new FieldWriter(VERSION).flag(isWorking).number(faults.size());
    faults.forEach(fault -> out.text(code(fault.kind()) + fault.storage()));
    return out.bytes();
  }

  /// @throws IllegalArgumentException if the bytes are malformed
  static Report decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    boolean isWorking = in.flag();
    var faults = new TreeSet<Fault>();
    for (int left = in.count(1); left > 0; left--) {
      faults.add(fault(in.text()));
    }
    in.end();
    return new Report(isWorking, faults);
  }

  private static Fault fault(String sent) {
    Fault.Kind kind =
        Stream.of(Fault.Kind.values())
            .filter(each -> sent.startsWith(code(each)))
            .findFirst()
            .orElseThrow();
    return new Fault(kind, sent.substring(code(kind).length()));
  }

  /// Part of the protocol, so these stay as they are when a fault is reworded.
  private static String code(Fault.Kind kind) {
    return switch (kind) {
      case QUERY -> "cannot query the storage ";
      case DISK -> "cannot write to its disk";
      case WRITE -> "cannot write to the storage ";
      case CLOCK -> "has a wrong clock";
      case OBJECTS -> "has not read all Kubernetes objects";
      case VARIABLE -> "lacks a variable that its peers have in their labels";
      case UNKNOWN -> "";
    };
  }
}
