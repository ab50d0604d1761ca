package tocsin.mesh.wire;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import tocsin.replica.Replication;

/// This member's key, and the members that it has dialled. See [Gate]. One thread writes, and any
/// may read.
public final class KnownMembers {
  /// As long as a member may be absent and keep its state.
  public static final Duration RETENTION = Replication.LONGEST_ABSENCE;

  /// A member without a key is known only by its name, which may be easy to guess. Higher gives an
  /// impostor longer; lower shuts out a member whose upgrade is slow.
  private static final Duration RETENTION_OF_NAME = Duration.ofHours(1);

  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);
  private static final int MAX_MEMBERS = 8_192;
  private static final int KEY_BYTES = 32;

  private final String key;
  private final InstantSource clock;
  private final Map<String, Member> members = new ConcurrentHashMap<>();
  private volatile Runnable listener = () -> {};

  /// A member as it last answered.
  ///
  /// @param address the one that it advertises; empty if it is unknown
  /// @param fingerprint the hash of its key; empty if its release has no keys
  public record Member(String name, String address, Optional<String> fingerprint, Instant seen) {}

  public KnownMembers(String key, Collection<Member> stored, InstantSource clock) {
    this.key = key;
    this.clock = clock;
    stored.forEach(member -> members.put(member.name(), member));
  }

  /// Creates a key.
  ///
  /// @param random must be cryptographically secure
  public static String newKey(RandomGenerator random) {
    byte[] bytes = new byte[KEY_BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  static String fingerprintOf(String key) {
    return Hashing.sha256().hashString(key, StandardCharsets.UTF_8).toString();
  }

  /// This member's key, which is a secret.
  public String key() {
    return key;
  }

  /// The members to store.
  public List<Member> all() {
    return members.values().stream().filter(each -> isWithin(each, RETENTION)).toList();
  }

  /// Sets the listener for changes that are worth storing. It must not block.
  public void watch(Runnable changed) {
    listener = changed;
  }

  /// Notes a member that answers on a connection that this member has dialled.
  void met(String name, String address, Optional<String> fingerprint) {
    Member before = members.get(name);
    if (before != null
        && before.address().equals(address)
        && before.fingerprint().equals(fingerprint)
        && isWithin(before, REFRESH_INTERVAL)) {
      return;
    }
    members.put(name, new Member(name, address, fingerprint, clock.instant()));
    if (members.size() > MAX_MEMBERS) {
      members.values().stream()
          .min(Comparator.comparing(Member::seen))
          .ifPresent(oldest -> members.remove(oldest.name()));
    }
    listener.run();
  }

  /// Whether a caller is a known member.
  ///
  /// @param fingerprint that of the key which it has presented
  boolean includes(String name, Optional<String> fingerprint) {
    Member named = members.get(name);
    if (named != null && named.fingerprint().isEmpty() && isWithin(named, RETENTION_OF_NAME)) {
      return true;
    }
    // The name is not compared, because a clone takes a new one and keeps the key.
    return fingerprint.isPresent()
        && (fingerprint.get().equals(fingerprintOf(key))
            || all().stream().anyMatch(each -> each.fingerprint().equals(fingerprint)));
  }

  /// Whether a member of this name has advertised this address.
  boolean wasAt(String name, String address) {
    Member named = members.get(name);
    return named != null && named.address().equals(address) && isWithin(named, RETENTION);
  }

  private boolean isWithin(Member member, Duration time) {
    return member.seen().plus(time).isAfter(clock.instant());
  }
}
