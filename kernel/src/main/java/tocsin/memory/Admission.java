package tocsin.memory;

/// Where data comes from. Data that was accepted before gets headroom above the limits, so that
/// equally sized members accept each other's writes and reload their own.
public enum Admission {
    /// From a client or a rule.
    NEW(100, 0, 8),
    /// From a peer.
    REPLICATED(110, 3, 64),
    /// The alerts of a small rule, or Tocsin's own alert about overload. They must get through
    /// during a flood.
    ESSENTIAL(120, 10, 64),
    /// From this member's disk.
    STORED(140, 10, 256);

    final int percentOfLimit;

    /// Added to [MemoryUse#shedAt].
    final int headroom;

    /// One owner may hold this many times the memory that it leaves free.
    final int ownerRatio;

    Admission(int percentOfLimit, int headroom, int ownerRatio) {
        this.percentOfLimit = percentOfLimit;
        this.headroom = headroom;
        this.ownerRatio = ownerRatio;
    }
}
