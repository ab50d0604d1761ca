package tocsin.server.member.health;

import java.util.Set;
import java.util.TreeSet;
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
    faults.forEach(fault -> out.text(fault.text()));
    return out.bytes();
  }

  /// @throws IllegalArgumentException if the bytes are malformed
  static Report decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    boolean isWorking = in.flag();
    var faults = new TreeSet<Fault>();
    for (int left = in.count(1); left > 0; left--) {
      faults.add(new Fault(in.text()));
    }
    in.end();
    return new Report(isWorking, faults);
  }
}
