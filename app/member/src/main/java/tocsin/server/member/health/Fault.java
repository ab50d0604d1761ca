package tocsin.server.member.health;

import java.util.Set;
import tocsin.labels.Scope;
import tocsin.rules.StorageAccess;

/// Something that a member cannot do. It is equal on all members that have it.
///
/// @param text completes "this member ...", and holds no error message or secret. Members compare
///   it, so a release that rewords it sees an older peer's fault as another one
record Fault(String text) implements Comparable<Fault> {
  static final Fault CLOCK = new Fault("has a wrong clock");
  static final Fault DISK = new Fault("cannot write to its disk");
  static final Fault VARIABLE = new Fault("lacks a variable that its peers have in their labels");
  static final Fault OBJECTS = new Fault("has not read all Kubernetes objects");

  /// The faults that a member finds without trying a storage.
  static final Set<Fault> OF_MEMBER = Set.of(CLOCK, DISK, VARIABLE, OBJECTS);

  /// A storage may refuse one team and serve another.
  static Fault of(StorageAccess access, String storage) {
    String verb = access.kind() == StorageAccess.Kind.QUERY ? "query" : "write to";
    String team = access.group().scope().map(Scope::toString).map(" for "::concat).orElse("");
    return new Fault("cannot " + verb + " the storage " + storage + team);
  }

  @Override
  public int compareTo(Fault other) {
    return text.compareTo(other.text);
  }
}
