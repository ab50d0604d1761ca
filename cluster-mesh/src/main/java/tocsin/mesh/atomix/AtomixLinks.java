package tocsin.mesh.atomix;

import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.utils.net.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.Links;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.atomix.Handshake.Identity;
import tocsin.mesh.wire.Lane;
import tocsin.mesh.wire.ShutOutPeer;
import tocsin.mesh.wire.Wire;

/// Implements [Links] over Atomix, with persistent TCP connections and SWIM membership.
public final class AtomixLinks implements Links, AutoCloseable {

  private static final String SUBJECT = "tocsin";

  private final AtomixServices cluster;
  private final Membership membership;
  private final Seeds seeds;
  private final WireMessaging wire;
  private final MemberId self;
  private final FormerAddresses formerAddresses;
  private final LivePeers livePeers = new LivePeers(this::alive);

  private volatile Receiver receiver = (from, frame) -> {};

  private AtomixLinks(
      AtomixServices cluster,
      Membership membership,
      Seeds seeds,
      WireMessaging wire,
      AtomixSettings settings) {
    this.wire = wire;
    this.cluster = cluster;
    this.membership = membership;
    this.seeds = seeds;
    this.self = MemberId.from(settings.name());
    this.formerAddresses = new FormerAddresses(settings.lastAddress());
  }

  /// Joins, and announces the optional protocol features that this member implements.
  ///
  /// @param capabilities names of lower-case letters, digits, dots and hyphens; see
  ///   [Links#supports]
  /// @throws MeshException if this member cannot listen
  public static AtomixLinks join(
      Consumer<String> refusals, AtomixSettings settings, Set<String> capabilities)
      throws MeshException, InterruptedException {
    return join(refusals, settings, capabilities, ClusterTiming.DEFAULT.silenceTimeout());
  }

  /// The same with another silence timeout.
  ///
  /// @param silenceTimeout how long a peer stays a member without replying
  /// @throws MeshException if this member cannot listen
  public static AtomixLinks join(
      Consumer<String> refusals,
      AtomixSettings settings,
      Set<String> capabilities,
      Duration silenceTimeout)
      throws MeshException, InterruptedException {
    WireMessaging wire = wire(refusals, settings, capabilities);
    var seeds =
        new Seeds(
            settings.seeds(),
            settings.listen(),
            settings.lookUpInterval(),
            settings.resolveTimeout());
    var identity = new Identity(settings.name(), WireMessaging.text(self(settings)));
    var membership = new Membership(identity, settings.timing(), silenceTimeout, wire, seeds);
    var cluster =
        new AtomixServices(
            Member.member(MemberId.from(settings.name()), self(settings)), wire, membership, seeds);
    var links = new AtomixLinks(cluster, membership, seeds, wire, settings);
    try {
      cluster.start();
    } catch (ExecutionException | TimeoutException | CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new MeshException(
          "cannot listen for members on " + settings.listen() + ": " + cause, cause);
    }
    links.listen();
    return links;
  }

  private static Address self(AtomixSettings settings) {
    InetSocketAddress advertise = settings.advertise();
    return new Address(advertise.getHostString(), advertise.getPort());
  }

  private static WireMessaging wire(
      Consumer<String> refusals, AtomixSettings settings, Set<String> capabilities) {
    Address self = self(settings);
    return new WireMessaging(
        new Wire.Settings(
            settings.name(),
            settings.label(),
            settings.listen(),
            WireMessaging.text(self),
            settings.trust(),
            settings.connectTimeout(),
            settings.admission()),
        self,
        new MessageDispatcher(refusals),
        capabilities);
  }

  /// Opens a channel to the peers that announce `capability`, which [#join] must have announced
  /// too.
  public PeerChannel channel(String capability, Lane lane) {
    return new WireChannel(this, wire, capability, lane);
  }

  private void listen() {
    cluster
        .communication()
        .<byte[]>consume(
            SUBJECT,
            Function.identity(),
            (from, frame) -> receiver.received(from.id(), frame),
            Runnable::run);
    livePeers.watch(() -> formerAddresses.seen(addresses()));
    cluster.members().addListener(_ -> livePeers.look());
    livePeers.look();
  }

  private List<Peer> alive() {
    return cluster.members().getMembers().stream()
        .filter(member -> !member.id().equals(self))
        .filter(Member::isActive)
        .map(member -> new Peer(member.id().id(), member.address().toString()))
        .sorted(Comparator.comparing(Peer::name))
        .toList();
  }

  /// A peer's address as membership and the transport write it: without the brackets of IPv6.
  static String dialledAt(Peer peer) {
    return peer.address().replace("[", "").replace("]", "");
  }

  private Set<String> addresses() {
    return livePeers.peers().stream().map(AtomixLinks::dialledAt).collect(Collectors.toSet());
  }

  @Override
  public int named() {
    return membership
        .addressBook()
        .peersAt(seeds.named(), address -> formerAddresses.isLeft(address, this::expected));
  }

  @Override
  public List<Absent> absent() {
    return membership
        .addressBook()
        .absent(
            seeds.named(),
            membership.missing(),
            addresses(),
            address -> formerAddresses.isLeft(address, this::expected));
  }

  private Set<String> expected() {
    Set<String> expected = addresses();
    expected.addAll(membership.missing());
    return expected;
  }

  @Override
  public int failed() {
    return membership.addressBook().failed();
  }

  @Override
  public boolean isConnecting() {
    return wire.connected().stream().anyMatch(membership.addressBook()::mayBePeer);
  }

  @Override
  public int unwell() {
    return membership.health().score();
  }

  @Override
  public long accusations() {
    return membership.health().accusations();
  }

  @Override
  public long denials() {
    return membership.health().denials();
  }

  @Override
  public String self() {
    return self.id();
  }

  @Override
  public List<Peer> peers() {
    return livePeers.peers();
  }

  @Override
  public boolean supports(String peer, String capability) {
    return wire.supports(peer, capability);
  }

  /// Whether there is a connection to a peer, so that [#supports] knows its release.
  public boolean isConnected(String peer) {
    return wire.isConnected(peer);
  }

  @Override
  public void watch(Runnable listener) {
    livePeers.watch(listener);
  }

  @Override
  public List<UnreachablePeer> unreachable() {
    return membership.addressBook().unreachable();
  }

  /// The processes that call, and are not admitted.
  public List<ShutOutPeer> shutOut() {
    return wire.shutOut();
  }

  /// Sets a listener for the greetings of a running member that has this member's name. It gets the
  /// address that the other advertises, every few seconds, and must not block.
  public void watchNamesakes(Consumer<String> listener) {
    membership.watchNamesakes(listener);
  }

  /// Whether another member answers where a live peer advertises.
  boolean leadsElsewhere(String peer) {
    Member member = membership.getMember(MemberId.from(peer));
    return member != null && membership.leadsElsewhere(peer, WireMessaging.text(member.address()));
  }

  @Override
  public void send(String to, byte[] frame) {
    if (leadsElsewhere(to)) {
      return;
    }
    cluster.communication().unicast(SUBJECT, frame, Function.identity(), MemberId.from(to), true);
  }

  @Override
  public void renew(String to) {
    Member member = cluster.members().getMember(MemberId.from(to));
    if (member != null) {
      wire.renew(WireMessaging.text(member.address()), Lane.STATE);
    }
  }

  @Override
  public void receive(Receiver newReceiver) {
    this.receiver = newReceiver;
  }

  /// Leaves the cluster, and informs the peers.
  @Override
  public void close() {
    try {
      cluster.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
