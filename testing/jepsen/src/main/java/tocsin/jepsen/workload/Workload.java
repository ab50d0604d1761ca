package tocsin.jepsen.workload;

/// A client of the cluster. One thread calls it about four times a second.
public interface Workload {
  /// Runs and records the next operations.
  void step();

  /// Completes open operations, after all faults are healed.
  void finish();

  /// Reads the final state, after the cluster has settled.
  void read();
}
