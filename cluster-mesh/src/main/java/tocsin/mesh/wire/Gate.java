package tocsin.mesh.wire;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.mesh.Links.Peer;
import tocsin.mesh.wire.Trust.Proof;

/// Decides on callers that TLS has not authenticated: **a member admits those that it has dialled
/// itself**. It dials only its seeds and the members that admitted peers report.
///
/// A caller's source address proves nothing on loopback, and differs from the advertised one behind
/// NAT or a sidecar. So each member has a random key. It announces the key on the connections that
/// it dials, and the key's fingerprint on those that it accepts. A caller is admitted if its key
/// has a fingerprint that this member has got by dialling. Fingerprints are stored, so a member
/// that returns at a new address need not wait for DNS. Both travel as [Capabilities], which older
/// releases ignore. Those have no key, and are known by their names.
///
/// Until then a connection is *held*: its messages wait, and it gets no state. It stays open, so a
/// new member whose address is not yet in DNS keeps waiting for its peers, and does not notify
/// alone.
///
/// Confined to the network thread, except for [#shutOut] and [#whenHeld].
final class Gate {
  static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  private static final Logger LOG = LoggerFactory.getLogger(Gate.class);
  private static final String KEY = "key.";
  private static final String FINGERPRINT = "fingerprint.";

  /// At the limit, the connection that has waited longest is closed.
  private static final int MAX_HELD = 128;

  private static final int MAX_REPORTED = 20;

  /// Lower reports members that have just started; higher reports a mistake later.
  private static final Duration REPORT_AFTER = Duration.ofSeconds(5);

  /// Longer than the pause between a peer's attempts to join.
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

  /// A caller chooses its address, which must not put other text into a problem.
  private static final Pattern ADDRESS = Pattern.compile("[\\w.:%\\[\\]-]{1,260}:(\\d{1,5})");

  private static final int MAX_PORT = 65_535;

  private final Admission admission;
  private final Trust trust;
  private final Consumer<String> dial;
  private final Consumer<String> refusals;
  private final WarningLimiter warnings = new WarningLimiter();
  private final Map<Stream, Caller> held = new LinkedHashMap<>();

  /// The open connections that this member has dialled, with the fingerprints of their peers.
  private final Map<Stream, Optional<String>> dialled = new HashMap<>();

  private volatile Consumer<String> heldListener = _ -> {};
  private volatile List<ShutOutPeer> shutOut = List.of();

  private static final class Caller {
    private final Proof proof;
    private final long sinceNanos = System.nanoTime();
    private Optional<String> fingerprint = Optional.empty();
    private boolean hasAnnounced;
    private boolean isReported;

    private Caller(Proof proof) {
      this.proof = proof;
    }
  }

  Gate(Admission admission, Trust trust, Consumer<String> dial, Consumer<String> refusals) {
    this.admission = admission;
    this.trust = trust;
    this.dial = dial;
    this.refusals = refusals;
  }

  /// What this member adds to its capabilities on a connection.
  String credential(Stream stream) {
    String key = admission.members().key();
    return stream.isDialled() ? KEY + key : FINGERPRINT + KnownMembers.fingerprintOf(key);
  }

  /// Admits or holds a connection whose peer has greeted.
  void greeted(Stream stream) {
    Proof proof = stream.isDialled() ? Proof.VERIFIED : proofOf(stream);
    if (needsNoKey(proof)) {
      stream.admit();
      return;
    }
    if (held.size() >= MAX_HELD) {
      Stream oldest = held.keySet().iterator().next();
      held.remove(oldest);
      oldest.close();
      refusals.accept("unknown");
    }
    held.put(stream, new Caller(proof));
  }

  private Proof proofOf(Stream stream) {
    return stream.tls().map(trust::proofOf).orElse(Proof.NOT_ASKED);
  }

  private boolean needsNoKey(Proof proof) {
    return switch (proof) {
      case VERIFIED -> true;
      case NOT_ASKED -> !admission.isRestricted().getAsBoolean();
      case MISSING -> false;
    };
  }

  /// Takes the key or fingerprint from a peer's capabilities.
  void announced(Stream stream, List<String> names) {
    Caller caller = held.get(stream);
    if (stream.isDialled()) {
      dialled.put(stream, valueOf(FINGERPRINT, names));
      remember(stream, valueOf(FINGERPRINT, names));
      List.copyOf(held.keySet()).forEach(this::admitIfKnown);
    } else if (caller != null && !caller.hasAnnounced) {
      caller.hasAnnounced = true;
      caller.fingerprint = valueOf(KEY, names).map(KnownMembers::fingerprintOf);
      if (!admitIfKnown(stream)) {
        callBack(stream.peer(), caller);
      }
    }
  }

  private static Optional<String> valueOf(String prefix, List<String> names) {
    return names.stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .findFirst();
  }

  private void remember(Stream stream, Optional<String> fingerprint) {
    admission.members().met(stream.peer().name(), stream.peer().address(), fingerprint);
  }

  private boolean admitIfKnown(Stream stream) {
    Caller caller = held.get(stream);
    if (caller == null || !caller.hasAnnounced || !isKnown(stream.peer(), caller)) {
      return false;
    }
    admit(stream);
    return true;
  }

  private void admit(Stream stream) {
    held.remove(stream);
    stream.admit();
  }

  private boolean isKnown(Peer peer, Caller caller) {
    if (caller.proof != Proof.MISSING) {
      return admission.members().includes(peer.name(), caller.fingerprint);
    }
    // A stored key would outlast the certificate that the peer showed when it was dialled.
    return dialled.entrySet().stream()
        .anyMatch(each ->
            each.getKey().peer().equals(peer) && each.getValue().equals(caller.fingerprint));
  }

  /// Dials a caller if that can be trusted: it was at that address before, or it has to show a
  /// certificate there. Otherwise membership decides.
  private void callBack(Peer peer, Caller caller) {
    if (!isAddress(peer.address())) {
      return;
    }
    if (admission.members().wasAt(peer.name(), peer.address())
        || (caller.proof == Proof.MISSING && trust.verifiesDialledPeers())) {
      dial.accept(peer.address());
    } else {
      heldListener.accept(peer.address());
    }
  }

  private static boolean isAddress(String text) {
    Matcher address = ADDRESS.matcher(text);
    return address.matches() && Integer.parseInt(address.group(1)) <= MAX_PORT;
  }

  void closed(Stream stream) {
    held.remove(stream);
    dialled.remove(stream);
  }

  /// Renews the known members that are still connected, looks at the held connections again, and
  /// updates [#shutOut]. Called every [#CHECK_INTERVAL].
  void check() {
    dialled.forEach(this::remember);
    long now = System.nanoTime();
    new LinkedHashMap<>(held).forEach((stream, caller) -> check(stream, caller, now));
    shutOut =
        held.entrySet().stream()
            .filter(each -> each.getValue().isReported)
            .map(each -> describe(each.getKey(), each.getValue()))
            .distinct()
            .limit(MAX_REPORTED)
            .toList();
  }

  private void check(Stream stream, Caller caller, long now) {
    if (needsNoKey(caller.proof)) {
      admit(stream);
      return;
    }
    if (now - stream.lastHeldNanos() > IDLE_TIMEOUT.toNanos()) {
      stream.close();
      return;
    }
    callBack(stream.peer(), caller);
    if (!caller.isReported && now - caller.sinceNanos >= REPORT_AFTER.toNanos()) {
      caller.isReported = true;
      refusals.accept("unknown");
      ShutOutPeer peer = describe(stream, caller);
      if (warnings.tryAcquire(peer.host(), now)) {
        LOG.atWarn().addKeyValue("peer", peer.host()).log("{}. {}", peer.cause(), peer.advice());
      }
    }
  }

  private static ShutOutPeer describe(Stream stream, Caller caller) {
    String advertised = stream.peer().address();
    return new ShutOutPeer(
        stream.remoteHost(),
        isAddress(advertised) ? advertised : "",
        caller.proof == Proof.MISSING);
  }

  /// Sets the listener for the address that a held caller advertises. It must not block.
  void whenHeld(Consumer<String> listener) {
    heldListener = listener;
  }

  List<ShutOutPeer> shutOut() {
    return shutOut;
  }
}
