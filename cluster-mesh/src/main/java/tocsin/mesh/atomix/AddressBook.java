package tocsin.mesh.atomix;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tocsin.mesh.Links;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.UnreachablePeer.Cause;
import tocsin.mesh.atomix.Handshake.Failure;
import tocsin.mesh.atomix.Handshake.Identity;

/// Who answers at which address, and why a running peer cannot be reached. Confined to the
/// membership loop; other threads read a [Snapshot].
///
/// A peer that greets is *unverified* until it is live and has answered at the address that it
/// advertises, which normally takes milliseconds. Members keep greeting the peers that do not
/// reply, so one that greets again and again while it is unverified is running but unreachable. It
/// is reported until it is verified or stops greeting, whatever membership makes of it meanwhile. A
/// peer that is down or behind a partition does not greet, and is never reported.
///
/// A peer whose handshake is rejected does not get to greet, so it is reported by its address.
final class AddressBook {
  /// Further peers are not verified.
  private static final int MAX_UNVERIFIED = 8_192;

  /// Lower reports a peer that crashes as it joins and then returns; higher reports later.
  private static final int GREETINGS_TO_REPORT = 3;

  /// Greetings within this time count as one, because each lane has its own.
  private static final Duration SAME_GREETING = Duration.ofSeconds(2);

  private final Identity self;
  private final Duration retention;
  private final Map<String, Identity> answers = new HashMap<>();
  private final Map<String, Rejection> rejections = new HashMap<>();
  private final Map<String, Unverified> unverified = new HashMap<>();
  private final Set<Identity> crashed = new HashSet<>();
  private Set<Identity> live = Set.of();
  private List<String> dead = List.of();

  private record Rejection(Failure failure, long firstNanos, long lastNanos) {}

  private static final class Unverified {
    private final Identity peer;
    private final long firstNanos;
    private long lastNanos;
    private int greetings = 1;
    private int greetingsAtReport;
    private Optional<Failure> reported = Optional.empty();

    private Unverified(Identity peer, long nowNanos) {
      this.peer = peer;
      this.firstNanos = nowNanos;
      this.lastNanos = nowNanos;
    }

    /// Another cause must last before it is reported, because membership cancels some dials.
    private void report(Failure failure) {
      if (reported.orElse(failure).cause() == failure.cause()
          || greetings - greetingsAtReport >= GREETINGS_TO_REPORT) {
        reported = Optional.of(failure);
        greetingsAtReport = greetings;
      }
    }
  }

  /// What is known at one moment.
  ///
  /// @param answers the member that last answered at each address
  /// @param expected members that have not left, although membership may not know them
  /// @param failed the number of members that are not live, and have not left or been replaced
  record Snapshot(
      Identity self,
      Map<String, Identity> answers,
      Set<Identity> expected,
      int failed,
      List<UnreachablePeer> unreachable) {

    /// The number of peers behind the seeds. A seed that never answered counts as one.
    ///
    /// @param isLeft tests whether an advertised address is known to be vacated
    int peersAt(Seeds.Named seeds, Predicate<String> isLeft) {
      Set<Identity> peers = new HashSet<>();
      int silent = 0;
      for (String seed : seeds.all()) {
        Identity member = answers.get(seed);
        if (hasLeft(seed, isLeft)) {
          continue;
        }
        if (member != null) {
          peers.add(member);
        } else if (!seeds.local().contains(seed)) {
          silent++;
        }
      }
      peers.remove(self);
      return peers.size() + silent;
    }

    /// Those behind the seeds and the dead addresses that are not live.
    List<Links.Absent> absent(
        Seeds.Named seeds, List<String> dead, Set<String> live, Predicate<String> isLeft) {
      var absent = new TreeMap<String, Links.Absent>();
      for (String seed : Iterables.concat(seeds.all(), dead)) {
        Identity member = answers.get(seed);
        String address = member == null ? seed : member.address();
        boolean isOwn = member == null ? seeds.local().contains(seed) : member.equals(self);
        if (!isOwn && !live.contains(address)) {
          absent.put(
              address,
              new Links.Absent(
                  member == null ? "" : member.name(), address, hasLeft(seed, isLeft)));
        }
      }
      return List.copyOf(absent.values());
    }

    private boolean hasLeft(String seed, Predicate<String> isLeft) {
      if (unreachable.stream().anyMatch(peer -> peer.address().equals(seed))) {
        return false;
      }
      Identity member = answers.get(seed);
      return member == null
          ? isLeft.test(seed)
          : !expected.contains(member) && isLeft.test(member.address());
    }

    /// Whether nothing shows that an address is this member's own, or is unreachable.
    boolean mayBePeer(String address) {
      return !self.equals(answers.get(address))
          && unreachable.stream().noneMatch(peer -> peer.address().equals(address));
    }

    /// Whether a message for a peer would reach, and be acknowledged by, another member.
    boolean leadsElsewhere(String name, String address) {
      Identity member = address.equals(self.address()) ? self : answers.get(address);
      return member != null && !member.name().equals(name);
    }
  }

  /// Creates an empty book.
  ///
  /// @param retention how long a report outlasts the last greeting or rejection
  AddressBook(Identity self, Duration retention) {
    this.self = self;
    this.retention = retention;
  }

  /// Updates the live peers, and the addresses of the dead ones.
  void members(Set<Identity> nowLive, List<String> nowDead) {
    live.stream().filter(peer -> nowDead.contains(peer.address())).forEach(crashed::add);
    Set<String> names = nowLive.stream().map(Identity::name).collect(Collectors.toSet());
    crashed.removeIf(peer -> names.contains(peer.name()));
    live = nowLive;
    dead = nowDead;
  }

  /// Whether a live peer advertises an address.
  boolean isLive(String address) {
    return live.stream().anyMatch(peer -> peer.address().equals(address));
  }

  /// Whether membership already dials the member that answered, at another address.
  boolean isAlias(String address, Identity answered) {
    String advertised = answered.address();
    return !advertised.equals(address) && (live.contains(answered) || dead.contains(advertised));
  }

  /// Notes a greeting. Returns false at the limit.
  boolean greeted(Identity peer, long nowNanos) {
    Unverified known = unverified.get(peer.name());
    if (known != null && known.peer.equals(peer)) {
      if (nowNanos - known.lastNanos >= SAME_GREETING.toNanos()) {
        known.lastNanos = nowNanos;
        known.greetings++;
      }
    } else if (unverified.size() >= MAX_UNVERIFIED) {
      return false;
    } else if (!peer.name().equals(self.name())) {
      unverified.put(peer.name(), new Unverified(peer, nowNanos));
    }
    return true;
  }

  /// The addresses that unverified peers advertise.
  Set<String> toVerify() {
    return unverified.values().stream()
        .map(each -> each.peer.address())
        .collect(Collectors.toSet());
  }

  /// Notes the result of dialling an address.
  void dialled(String address, Handshake result, long nowNanos) {
    switch (result) {
      case Identity member -> {
        answers.put(address, member);
        rejections.remove(address);
        if (member.address().equals(address) && live.contains(member)) {
          unverified.remove(member.name());
        }
      }
      case Failure failure when failure.cause() != Cause.NO_CONNECTION ->
          rejections.merge(
              address,
              new Rejection(failure, nowNanos, nowNanos),
              (old, _) -> new Rejection(failure, old.firstNanos(), nowNanos));
      // A rejection stays, because a peer that rejects sometimes just hangs up.
      case Failure _ -> {}
    }
    for (Unverified each : unverified.values()) {
      if (each.peer.address().equals(address) && each.greetings >= GREETINGS_TO_REPORT) {
        each.report(diagnose(each.peer, result));
      }
    }
  }

  private Failure diagnose(Identity peer, Handshake result) {
    Rejection rejection = rejections.get(peer.address());
    return switch (result) {
      case Identity member when member.equals(peer) -> new Failure(Cause.NO_REPLY, "");
      case Identity member when member.equals(self) -> new Failure(Cause.LEADS_TO_SELF, "");
      case Identity member -> new Failure(Cause.LEADS_TO_OTHER_MEMBER, member.name());
      case Failure failure -> rejection == null ? failure : rejection.failure();
    };
  }

  /// Forgets what is too old, or concerns no seed and no member.
  void expire(Seeds.Named seeds, long nowNanos) {
    long limit = retention.toNanos();
    unverified.values().removeIf(each -> nowNanos - each.lastNanos > limit);
    rejections.values().removeIf(each -> nowNanos - each.lastNanos() > limit);
    Set<String> inUse = new HashSet<>(seeds.all());
    inUse.addAll(toVerify());
    inUse.addAll(dead);
    live.forEach(peer -> inUse.add(peer.address()));
    answers.keySet().retainAll(inUse);
    crashed.retainAll(new HashSet<>(answers.values()));
  }

  Snapshot snapshot(Seeds.Named seeds, long nowNanos) {
    var reports = new ArrayList<UnreachablePeer>();
    Set<Identity> reported = new HashSet<>();
    Set<String> rejected = new HashSet<>(seeds.all());
    rejected.removeAll(seeds.local());
    rejected.addAll(dead);
    for (Unverified each : unverified.values()) {
      each.reported.ifPresent(failure -> {
        Identity peer = each.peer;
        reported.add(peer);
        rejected.remove(peer.address());
        long age = nowNanos - each.firstNanos;
        reports.add(report(Optional.of(peer.name()), peer.address(), failure, age));
      });
    }
    rejections.forEach((address, each) -> {
      if (rejected.contains(address)) {
        long age = nowNanos - each.firstNanos();
        reports.add(report(Optional.empty(), address, each.failure(), age));
      }
    });
    reports.sort(
        Comparator.comparing(UnreachablePeer::address)
            .thenComparing(peer -> peer.name().orElse("")));
    Set<Identity> expected = new HashSet<>(crashed);
    expected.addAll(reported);
    return new Snapshot(
        self, Map.copyOf(answers), expected, failed(reported), List.copyOf(reports));
  }

  private static UnreachablePeer report(
      Optional<String> name, String address, Failure failure, long ageNanos) {
    return new UnreachablePeer(
        name, address, failure.cause(), failure.detail(), Duration.ofNanos(ageNanos));
  }

  /// Counts the dead and the reported peers, each once.
  private int failed(Set<Identity> reported) {
    var others = new ArrayList<>(dead);
    others.removeIf(this::isTakenOver);
    List<Identity> running = reported.stream().filter(peer -> !live.contains(peer)).toList();
    running.forEach(peer -> others.remove(peer.address()));
    return running.size() + others.size();
  }

  /// A member that has lost its disk returns to its address under a new name.
  private boolean isTakenOver(String address) {
    Identity member = answers.get(address);
    return member != null
        && member.address().equals(address)
        && (live.contains(member) || member.equals(self))
        && unverified.values().stream()
            .map(each -> each.peer)
            .noneMatch(peer -> peer.address().equals(address) && !peer.equals(member));
  }
}
