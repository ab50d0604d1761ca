package tocsin.mesh.swim;

/// The status of a member. Within one incarnation, a later constant supersedes an earlier one.
public enum Standing {
  /// It responds.
  ALIVE(0),
  /// A probe failed. It remains a member until the suspicion times out.
  SUSPECT(1),
  /// It did not refute a suspicion in time.
  DEAD(2),
  /// It left the cluster.
  LEFT(3);

  private final int code;

  Standing(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  static Standing of(long code) {
    for (Standing each : values()) {
      if (each.code == code) {
        return each;
      }
    }
    throw new IllegalArgumentException("unknown member status: " + code);
  }

  /// Whether the member counts as live.
  public boolean isMember() {
    return this == ALIVE || this == SUSPECT;
  }
}
