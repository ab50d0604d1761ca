package tocsin.server.member.health;

import java.util.Comparator;
import java.util.Set;
import tocsin.labels.Scope;
import tocsin.rules.StorageAccess;

/// Something that a member cannot do. It is equal on all members that have it.
///
/// @param storage its name and team, if the fault concerns one
record Fault(Kind kind, String storage) implements Comparable<Fault> {
  static final Fault CLOCK = new Fault(Kind.CLOCK, "");
  static final Fault DISK = new Fault(Kind.DISK, "");
  static final Fault VARIABLE = new Fault(Kind.VARIABLE, "");
  static final Fault OBJECTS = new Fault(Kind.OBJECTS, "");

  /// The faults that a member finds without trying a storage.
  static final Set<Fault> OF_MEMBER = Set.of(CLOCK, DISK, VARIABLE, OBJECTS);

  private static final Comparator<Fault> ORDER =
      Comparator.comparing(Fault::kind).thenComparing(Fault::storage);

  enum Kind {
    QUERY,
    DISK,
    WRITE,
    CLOCK,
    OBJECTS,
    VARIABLE,
    /// A peer of a later release has reported it. `storage` has all that it sent.
    UNKNOWN
  }

  /// A storage may refuse one team and serve another.
  static Fault of(StorageAccess access, String storage) {
    Kind kind = access.kind() == StorageAccess.Kind.QUERY ? Kind.QUERY : Kind.WRITE;
    String team = access.group().scope().map(Scope::toString).map(" for "::concat).orElse("");
    return new Fault(kind, storage + team);
  }

  /// Completes "this member ...", and holds no error message or secret.
  String text() {
    return switch (kind) {
      case QUERY -> "cannot query the storage " + storage;
      case DISK -> "cannot write to its disk";
      case WRITE -> "cannot write to the storage " + storage;
      case CLOCK -> "has a wrong clock";
      case OBJECTS -> "has not read all Kubernetes objects";
      case VARIABLE -> "lacks a variable that its peers have in their labels";
      case UNKNOWN -> storage;
    };
  }

  @Override
  public int compareTo(Fault other) {
    return ORDER.compare(this, other);
  }
}
