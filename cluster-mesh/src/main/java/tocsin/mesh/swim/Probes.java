package tocsin.mesh.swim;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// The outstanding probes, both direct and on behalf of others. After half of the timeout, other
/// members are asked to probe indirectly.
final class Probes {
  private static final int HELPERS = 3;
  private static final int MAX_INDIRECT_PROBES = 1_024;

  private final Prober prober;
  private final TreeMap<Long, Probe> own = new TreeMap<>();
  private final TreeMap<Long, IndirectProbe> indirectProbes = new TreeMap<>();
  private long lastNumber;

  /// The operations of the prober that probes need.
  interface Prober {
    void sendPayload(String name, String address, Packet.Payload payload);

    /// Random live members other than the target.
    List<Claim> helpers(int max, String otherThan);

    /// The target answered.
    void answered(String target);

    /// The target did not respond, and `silent` helpers sent no nack either.
    void unanswered(String target, int silent);

    /// Replaces a connection that may be stuck.
    void renew(String address);
  }

  private static final class Probe {
    private final String target;
    private final String address;
    private final long halfNanos;
    private final long endNanos;
    private boolean helped;
    private boolean refused;
    private int helpers;
    private int nacks;

    private Probe(Claim target, long nowNanos, long timeoutNanos) {
      this.target = target.name();
      this.address = target.address();
      this.halfNanos = nowNanos + timeoutNanos / 2;
      this.endNanos = nowNanos + timeoutNanos;
    }

    private boolean isOver(long nowNanos) {
      return nowNanos >= endNanos || (refused && helped && nacks >= helpers);
    }

    /// Without helpers, the fault may equally be local.
    private int silent() {
      return helpers == 0 ? 1 : Math.max(0, helpers - nacks);
    }
  }

  private record IndirectProbe(
      Claim origin, long number, String target, String address, long endNanos) {}

  Probes(Prober prober) {
    this.prober = prober;
  }

  boolean isEmpty() {
    return own.isEmpty() && indirectProbes.isEmpty();
  }

  boolean isUnderWay(String target) {
    return own.values().stream().anyMatch(probe -> probe.target.equals(target));
  }

  /// Starts a direct probe.
  void begin(Claim target, long nowNanos, long timeoutNanos) {
    own.put(++lastNumber, new Probe(target, nowNanos, timeoutNanos));
    prober.sendPayload(target.name(), target.address(), new Packet.Ping(lastNumber, target.name()));
  }

  /// Starts a probe on behalf of another member.
  void begin(Claim origin, Packet.PingFor indirect, long nowNanos) {
    if (indirectProbes.size() >= MAX_INDIRECT_PROBES) {
      return;
    }
    // Validates the address before it is dialled.
    var _ = Claim.alive(indirect.target(), indirect.address(), 0);
    long timeout = Math.clamp(indirect.timeoutMillis(), 1, 60_000) * 1_000_000L;
    indirectProbes.put(
        ++lastNumber,
        new IndirectProbe(
            origin, indirect.number(), indirect.target(), indirect.address(), nowNanos + timeout));
    prober.sendPayload(
        indirect.target(), indirect.address(), new Packet.Ping(lastNumber, indirect.target()));
  }

  void acknowledged(Packet.Ack ack) {
    IndirectProbe indirect = indirectProbes.remove(ack.number());
    if (indirect != null) {
      reply(indirect, new Packet.Ack(indirect.number(), indirect.target()));
    }
    Probe probe = own.get(ack.number());
    if (probe != null && probe.target.equals(ack.target())) {
      own.remove(ack.number());
      prober.answered(probe.target);
    }
  }

  private void reply(IndirectProbe indirect, Packet.Payload payload) {
    prober.sendPayload(indirect.origin().name(), indirect.origin().address(), payload);
  }

  void refusedBy(Packet.Nack nack) {
    Probe probe = own.get(nack.number());
    if (probe != null) {
      probe.nacks++;
    }
  }

  /// Handles a refused connection.
  void unreachable(String address, long nowNanos) {
    own.forEach((number, probe) -> {
      if (probe.address.equals(address)) {
        probe.refused = true;
        help(number, probe, nowNanos);
      }
    });
    for (long number : List.copyOf(indirectProbes.keySet())) {
      IndirectProbe indirect = indirectProbes.get(number);
      if (indirect != null && indirect.address().equals(address)) {
        indirectProbes.remove(number);
        reply(indirect, new Packet.Nack(indirect.number(), indirect.target()));
      }
    }
  }

  private void help(long number, Probe probe, long nowNanos) {
    if (probe.helped) {
      return;
    }
    probe.helped = true;
    long timeout = Math.max(1, (probe.endNanos - nowNanos) / 1_000_000 * 6 / 10);
    List<Claim> helpers = prober.helpers(HELPERS, probe.target);
    probe.helpers = helpers.size();
    for (Claim helper : helpers) {
      prober.sendPayload(
          helper.name(),
          helper.address(),
          new Packet.PingFor(number, probe.target, probe.address, timeout));
    }
  }

  /// Handles expired timeouts.
  void look(long nowNanos) {
    var over = new ArrayList<Probe>();
    own.forEach((number, probe) -> {
      if (!probe.helped && nowNanos >= probe.halfNanos) {
        help(number, probe, nowNanos);
        prober.renew(probe.address);
        prober.sendPayload(probe.target, probe.address, new Packet.Ping(number, probe.target));
      }
      if (probe.isOver(nowNanos)) {
        over.add(probe);
      }
    });
    own.values().removeAll(over);
    over.forEach(probe -> prober.unanswered(probe.target, probe.silent()));
    for (long number : List.copyOf(indirectProbes.keySet())) {
      IndirectProbe indirect = indirectProbes.get(number);
      if (indirect != null && nowNanos >= indirect.endNanos()) {
        indirectProbes.remove(number);
        reply(indirect, new Packet.Nack(indirect.number(), indirect.target()));
      }
    }
  }
}
