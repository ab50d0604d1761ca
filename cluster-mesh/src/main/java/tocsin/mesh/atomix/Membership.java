package tocsin.mesh.atomix;

import io.atomix.cluster.BootstrapService;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.discovery.NodeDiscoveryEventListener;
import io.atomix.cluster.discovery.NodeDiscoveryService;
import io.atomix.cluster.messaging.UnicastService;
import io.atomix.cluster.protocol.GroupMembershipEvent;
import io.atomix.cluster.protocol.GroupMembershipEventListener;
import io.atomix.cluster.protocol.GroupMembershipProtocol;
import io.atomix.cluster.protocol.GroupMembershipProtocolConfig;
import io.atomix.utils.event.AbstractListenerManager;
import io.atomix.utils.net.Address;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.LoopThread;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.atomix.Handshake.Identity;
import tocsin.mesh.swim.Claim;
import tocsin.mesh.swim.Health;
import tocsin.mesh.swim.Network;
import tocsin.mesh.swim.Observer;
import tocsin.mesh.swim.Standing;
import tocsin.mesh.swim.Swim;
import tocsin.mesh.swim.SwimTiming;
import tocsin.mesh.wire.Lane;

/// Adapts [Swim] to Atomix's membership interface, and keeps the [AddressBook].
final class Membership
    extends AbstractListenerManager<GroupMembershipEvent, GroupMembershipEventListener>
    implements GroupMembershipProtocol, Network, Observer {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
  private static final String SUBJECT = "swim";
  private static final int LOOP_LIMIT = 20_000;
  private static final long FAREWELL_TRAVELS_MILLIS = 100;
  private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(1);

  /// For how many reconnect intervals a report outlasts its evidence; seeds are dialled in every
  /// fifth. Lower lets reports flap; higher keeps reporting a peer that has stopped.
  private static final int REPORT_INTERVALS = 15;

  /// Connections are not replaced more often than this, whatever the reconnect interval.
  private static final Duration SHORTEST_RECONNECT = Duration.ofSeconds(2);

  private final Identity identity;
  private volatile Consumer<String> namesakes = _ -> {};
  private final SwimTiming timing;
  private final Duration silenceTimeout;
  private final WireMessaging wire;
  private final Seeds seeds;
  private final LoopThread loop = new LoopThread("mesh-loop", LOOP_LIMIT);
  private volatile List<String> missing = List.of();
  private volatile Health.Reading health = Health.Reading.WELL;
  private volatile Map<MemberId, Member> members = Map.of();
  private volatile AddressBook.Snapshot snapshot;

  // Confined to the loop.
  private final AddressBook book;
  private @Nullable Swim swim;

  /// A live member.
  private static final class LiveMember extends Member {
    private LiveMember(String name, Address address) {
      super(MemberId.from(name), address);
    }

    @Override
    public boolean isActive() {
      return true;
    }

    @Override
    public boolean isReachable() {
      return true;
    }
  }

  Membership(
      Identity self, SwimTiming timing, Duration silenceTimeout, WireMessaging wire, Seeds seeds) {
    this.identity = self;
    this.timing = timing;
    this.silenceTimeout = silenceTimeout;
    this.wire = wire;
    this.seeds = seeds;
    Duration reconnect = Collections.max(List.of(timing.reconnectInterval(), SHORTEST_RECONNECT));
    this.book = new AddressBook(self, reconnect.multipliedBy(REPORT_INTERVALS));
    this.snapshot = book.snapshot(seeds.named(), loop.monotonicNanos());
    wire.dispatcher().whenUnreachable(address -> on(swim -> swim.unreachable(address)));
  }

  /// A task that runs on the loop once membership has started.
  @FunctionalInterface
  private interface Task {
    void with(Swim swim);
  }

  private void on(Task task) {
    try {
      loop.execute(() -> {
        Swim started = swim;
        if (started != null) {
          task.with(started);
          publish(started);
        }
      });
    } catch (RejectedExecutionException e) {
      wire.dispatcher().refused("loop");
    }
  }

  /// An idle loop lets the network's thread answer a probe, which saves two context switches.
  private void runAtOnce(Runnable task) {
    var _ =
        loop.ask(
                () -> {
                  task.run();
                  return true;
                })
            .exceptionally(failure -> {
              LOG.error("Handling a membership packet failed", failure);
              return false;
            });
  }

  private void publish(Swim state) {
    missing = state.missing();
    health = state.health();
  }

  @Override
  public CompletableFuture<Void> join(
      BootstrapService bootstrap, NodeDiscoveryService discovery, Member self) {
    UnicastService unicast = bootstrap.getUnicastService();
    String address = self.address().host() + ":" + self.address().port();
    NodeDiscoveryEventListener whenFound = _ -> on(swim -> swim.seeds(addresses(discovery)));
    discovery.addListener(whenFound);
    BiConsumer<Address, byte[]> heard =
        (_, packet) -> {
          Swim started = swim;
          if (started != null) {
            started.received(packet);
            health = started.health();
          }
        };
    unicast.addListener(SUBJECT, heard, this::runAtOnce);
    return CompletableFuture.runAsync(
        () -> {
          var integrations = new Swim.IntegrationStatuses(this, new Random());
          var started =
              new Swim(self.id().id(), address, timing, silenceTimeout, loop, this, integrations);
          swim = started;
          started.seeds(addresses(discovery));
          wire.whenGreeted(this::greeted);
          wire.whenHeld(caller -> on(_ -> callBack(caller, discovery)));
          started.start();
          verifyPeriodically(started);
        },
        loop);
  }

  /// Dials a seed or a member as soon as it calls, and not only when its turn comes.
  private void callBack(String address, NodeDiscoveryService discovery) {
    if (book.isLive(address)
        || missing.contains(address)
        || addresses(discovery).contains(address)) {
      identify(address, _ -> {});
    }
  }

  void watchNamesakes(Consumer<String> listener) {
    namesakes = listener;
  }

  private void greeted(Identity peer) {
    try {
      // Validates the address before it is dialled.
      var _ = new Claim(peer.name(), peer.address(), 0, Standing.ALIVE, "");
    } catch (IllegalArgumentException _) {
      refused("frame");
      return;
    }
    if (peer.name().equals(identity.name()) && !peer.equals(identity)) {
      namesakes.accept(peer.address());
    }
    on(_ -> {
      if (!book.greeted(peer, loop.monotonicNanos())) {
        refused("members");
      }
    });
  }

  private void verifyPeriodically(Swim state) {
    var _ = loop.after(VERIFY_INTERVAL, () -> verifyPeriodically(state));
    book.expire(seeds.named(), loop.monotonicNanos());
    verify(state);
  }

  private void verify(Swim state) {
    publish(state);
    book.members(
        state.members().stream()
            .map(claim -> new Identity(claim.name(), claim.address()))
            .collect(Collectors.toSet()),
        missing);
    publishBook();
    book.toVerify().forEach(address -> identify(address, _ -> {}));
  }

  /// Records who answers at an address, and passes that member on.
  private void identify(String address, Consumer<Identity> whenAnswered) {
    Consumer<Handshake> record =
        result -> {
          book.dialled(address, result, loop.monotonicNanos());
          publishBook();
          if (result instanceof Identity member) {
            whenAnswered.accept(member);
          }
        };
    wire.identify(address, result -> on(_ -> record.accept(result)));
  }

  private void publishBook() {
    List<UnreachablePeer> before = snapshot.unreachable();
    snapshot = book.snapshot(seeds.named(), loop.monotonicNanos());
    for (UnreachablePeer peer : snapshot.unreachable()) {
      if (before.stream().noneMatch(known -> isSameProblem(known, peer))) {
        LOG.atWarn()
            .addKeyValue("address", peer.address())
            .addKeyValue("reason", peer.cause().code())
            .addKeyValue("err", peer.message())
            .log("A running peer is unreachable; notifications may be duplicated");
      }
    }
  }

  private static boolean isSameProblem(UnreachablePeer one, UnreachablePeer other) {
    return one.name().equals(other.name())
        && one.address().equals(other.address())
        && one.cause() == other.cause();
  }

  AddressBook.Snapshot addressBook() {
    return snapshot;
  }

  private static Set<String> addresses(NodeDiscoveryService discovery) {
    var addresses = new TreeSet<String>();
    discovery
        .getNodes()
        .forEach(node -> addresses.add(node.address().host() + ":" + node.address().port()));
    return addresses;
  }

  /// Announces the departure, and waits briefly for the message to be sent.
  @Override
  public CompletableFuture<Void> leave(Member self) {
    on(Swim::leave);
    var said = new CompletableFuture<Void>();
    var _ = loop.after(Duration.ofMillis(FAREWELL_TRAVELS_MILLIS), () -> said.complete(null));
    return said.thenRun(loop::close);
  }

  @Override
  public Set<Member> getMembers() {
    return Set.copyOf(members.values());
  }

  @Override
  public @Nullable Member getMember(MemberId id) {
    return members.get(id);
  }

  /// The addresses of members that disappeared without leaving.
  List<String> missing() {
    return missing;
  }

  Health.Reading health() {
    return health;
  }

  @Override
  public void changed() {
    Swim started = swim;
    if (started == null) {
      return;
    }
    // The listeners must find the dead counted.
    verify(started);
    Map<MemberId, Member> before = members;
    Map<MemberId, Member> now = new HashMap<>();
    for (Claim claim : started.members()) {
      Member known = before.get(MemberId.from(claim.name()));
      Address address = MessageDispatcher.address(claim.address());
      Member member =
          known != null && known.address().equals(address)
              ? known
              : new LiveMember(claim.name(), address);
      now.put(member.id(), member);
    }
    members = Map.copyOf(now);
    new TreeMap<>(before)
        .forEach((id, member) -> {
          if (!isThere(member, now.get(id))) {
            post(GroupMembershipEvent.Type.MEMBER_REMOVED, member);
          }
        });
    new TreeMap<>(now)
        .forEach((id, member) -> {
          if (!isThere(member, before.get(id))) {
            post(GroupMembershipEvent.Type.MEMBER_ADDED, member);
          }
        });
  }

  /// Atomix compares members by name alone.
  private static boolean isThere(Member member, @Nullable Member other) {
    return other != null && other.address().equals(member.address());
  }

  private void post(GroupMembershipEvent.Type type, Member member) {
    post(new GroupMembershipEvent(type, member));
  }

  @Override
  public void refused(String reason) {
    wire.dispatcher().refused(reason);
  }

  @Override
  public void impostor(String address) {
    LOG.atWarn()
        .addKeyValue("address", address)
        .log(
            "Another member has this member's name. If it comes from"
                + " --cluster.peer-name, give each member its own");
  }

  /// A known member gets packets only where it advertises. If that address is wrong, it would
  /// otherwise learn of its death through a seed, refute it, and come and go for ever.
  @Override
  public void send(String address, byte[] packet) {
    Runnable send = () -> wire.gossip(address, WireUnicast.PREFIX + SUBJECT, packet);
    if (book.isLive(address)) {
      send.run();
      return;
    }
    identify(
        address,
        member -> {
          if (!book.isAlias(address, member)) {
            send.run();
          }
        });
  }

  @Override
  public void renew(String address) {
    wire.renew(address, Lane.MEMBERS);
  }

  @Override
  public void hangUp(String address) {
    wire.hangUp(address);
  }

  @Override
  public boolean leadsElsewhere(String name, String address) {
    return snapshot.leadsElsewhere(name, address);
  }

  @Override
  public GroupMembershipProtocolConfig config() {
    return new ExistingInstance(this);
  }

  /// Atomix recreates the protocol from its configuration, so this returns the existing instance.
  private static final class ExistingInstance extends GroupMembershipProtocolConfig
      implements GroupMembershipProtocol.Type<GroupMembershipProtocolConfig> {
    private final Membership membership;

    private ExistingInstance(Membership membership) {
      this.membership = membership;
    }

    @Override
    public GroupMembershipProtocol.Type<GroupMembershipProtocolConfig> getType() {
      return this;
    }

    @Override
    public GroupMembershipProtocol newProtocol(
        GroupMembershipProtocolConfig config, String name, MeterRegistry registry) {
      return membership;
    }

    @Override
    public String name() {
      return "lifeguard";
    }
  }
}
