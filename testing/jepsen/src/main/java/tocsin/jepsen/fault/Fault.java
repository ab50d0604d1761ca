package tocsin.jepsen.fault;

import java.util.Arrays;
import java.util.Optional;

/// A fault to inject.
public enum Fault {
  /// One member is killed with no chance to clean up, and started again.
  KILL("kill", Need.NOTHING, false),
  /// All members but one are killed at once, and started again.
  KILL_SOME("kill-some", Need.NOTHING, false),
  /// All members are killed at once, and started again.
  KILL_ALL("kill-all", Need.NOTHING, false),
  /// One member is paused with SIGSTOP, and resumed.
  PAUSE("pause", Need.NOTHING, true),
  /// Each member in turn is shut down and restarted.
  ROLLING_RESTART("rolling-restart", Need.NOTHING, false),
  /// The receiver answers 503.
  RECEIVER_DOWN("receiver-down", Need.NOTHING, false),
  /// The receiver answers 429.
  RECEIVER_BUSY("receiver-busy", Need.NOTHING, false),
  /// The receiver takes three seconds for each answer.
  RECEIVER_SLOW("receiver-slow", Need.NOTHING, false),
  /// The receiver accepts requests without responding, and closes them when it recovers.
  RECEIVER_HANGS("receiver-hangs", Need.NOTHING, false),
  /// One member is killed, its newest log file loses its last bytes, and it is started again.
  TORN_TAIL("torn-tail", Need.NOTHING, false),
  /// One member is killed, a byte near the end of its newest log is changed, and it is restarted.
  CORRUPT_TAIL("corrupt-tail", Need.NOTHING, false),
  /// The disk of one member is full to the last byte.
  DISK_FULL("disk-full", Need.DISK, false),
  /// One member cannot talk to the others; clients still reach it.
  ISOLATE("isolate", Need.NETWORK, true),
  /// The cluster is partitioned into two sides.
  HALVES("halves", Need.NETWORK, true),
  /// The cluster is partitioned, but one member reaches both sides.
  BRIDGE("bridge", Need.NETWORK, true),
  /// Two members more, and each can talk to two neighbours only.
  RING("ring", Need.NETWORK, true),
  /// One member can send to its peers, but receives nothing from them.
  ONE_WAY("one-way", Need.NETWORK, true),
  /// One member sends no more than 64 kbit/s, to peers, clients and receivers.
  NARROW("narrow", Need.NETWORK, true),
  /// A third of all packets between members is lost.
  LOSS("loss", Need.PACKET_FILTER, true),
  /// Packets between members are delayed by 50 to 250 ms, and reordered.
  DELAY("delay", Need.PACKET_FILTER, true),
  /// The clock of one member jumps by up to two minutes, and back.
  CLOCK_JUMP("clock-jump", Need.CLOCK, true),
  /// The clock of one member runs a tenth too fast or too slow, and is then set right.
  CLOCK_DRIFT("clock-drift", Need.CLOCK, true),
  /// The storage to which rules write answers 503, to queries too.
  STORAGE_DOWN("storage-down", Need.STORAGE, false),
  /// That storage takes two seconds for each answer.
  STORAGE_SLOW("storage-slow", Need.STORAGE, false),
  /// DNS returns stale addresses while one member is killed and restarted.
  STALE_NAMES("stale-names", Need.NETWORK, true),
  /// Two members more, which leave again.
  SCALE("scale", Need.NETWORK, false),
  /// Each member in turn is restarted with another configuration.
  ROLLING_CHANGE("rolling-change", Need.NOTHING, false),
  /// Each member in turn is restarted with the other version.
  ROLLING_UPGRADE("rolling-upgrade", Need.OTHER_VERSION, false);

  private final String word;
  private final Need need;
  private final boolean divides;

  /// The prerequisite of a fault.
  public enum Need {
    /// Processes are enough.
    NOTHING,
    /// A network namespace for each member.
    NETWORK,
    /// That, and iptables.
    PACKET_FILTER,
    /// A file system for each member, which root can mount.
    DISK,
    /// gcc, for the library that moves a member's clock.
    CLOCK,
    /// A product that evaluates rules.
    STORAGE,
    /// An earlier version that was built.
    OTHER_VERSION
  }

  Fault(String word, Need need, boolean divides) {
    this.word = word;
    this.need = need;
    this.divides = divides;
  }

  /// The name on the command line and in histories.
  public String word() {
    return word;
  }

  public Need need() {
    return need;
  }

  /// Whether the fault partitions the cluster or skews its clocks, which allows a duplicate.
  public boolean divides() {
    return divides;
  }

  /// Whether another fault may be active too. Faults that wait for members cannot be combined.
  public boolean combines() {
    return switch (this) {
      case ROLLING_RESTART, ROLLING_CHANGE, ROLLING_UPGRADE, SCALE, RING, STALE_NAMES -> false;
      case KILL,
          KILL_SOME,
          KILL_ALL,
          PAUSE,
          RECEIVER_DOWN,
          RECEIVER_BUSY,
          RECEIVER_SLOW,
          RECEIVER_HANGS,
          TORN_TAIL,
          CORRUPT_TAIL,
          DISK_FULL,
          ISOLATE,
          HALVES,
          BRIDGE,
          ONE_WAY,
          NARROW,
          LOSS,
          DELAY,
          CLOCK_JUMP,
          CLOCK_DRIFT,
          STORAGE_DOWN,
          STORAGE_SLOW ->
          true;
    };
  }

  public static Optional<Fault> of(String word) {
    return Arrays.stream(values()).filter(fault -> fault.word.equals(word)).findFirst();
  }
}
