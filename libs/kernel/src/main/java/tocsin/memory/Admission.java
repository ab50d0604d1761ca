package tocsin.memory;

/// Where data comes from. Data that was accepted before gets headroom above the limits, so that
/// equally sized members accept each other's writes and reload their own.
public enum Admission {
  /// From a client or a rule.
  NEW(100, 8),
  /// From a peer.
  REPLICATED(110, 64),
  /// Alerts of a name or rule that has few. They must get through even after peers have used their
  /// headroom.
  ESSENTIAL(120, 64),
  /// Tocsin's own alert about overload.
  OVERLOAD_REPORT(125, 64),
  /// From this member's disk.
  STORED(140, 256),
  /// Alerts of a rule that has many. They are shed with the rules' state, before posted alerts.
  LARGE_RULE(90, 8);

  final int percentOfLimit;

  /// One owner may hold this many times the memory that it leaves free.
  final int ownerRatio;

  Admission(int percentOfLimit, int ownerRatio) {
    this.percentOfLimit = percentOfLimit;

    this.ownerRatio = ownerRatio;
  }

  /// The percentage of the budget at which growth stops. Anything above 100 comes from the reserve.
  int shedAt(MemoryUse use) {
    return switch (this) {
      case NEW -> use.shedAt;
      case REPLICATED -> use.shedAt + 3;
      case LARGE_RULE -> MemoryUse.RULE_STATE.shedAt;
      case STORED -> 100;
      case ESSENTIAL -> 106;
      case OVERLOAD_REPORT -> 107;
    };
  }
}
