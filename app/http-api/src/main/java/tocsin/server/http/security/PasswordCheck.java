package tocsin.server.http.security;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Verifies passwords against bcrypt hashes. That is slow, so results are cached under a keyed
/// digest of user, hash and password.
///
/// One check runs at a time behind a bounded queue, which limits guessing to one core. Successes
/// have their own cache, so guesses neither evict nor delay authenticated users.
///
/// An unknown user takes as long as a known one, so timing reveals no names.
final class PasswordCheck {
  private static final int CACHE_SIZE = 1_000;
  private static final int MAX_WAITING = 64;
  private static final int KEY_BYTES = 32;
  private static final String MAC = "HmacSHA256";
  private static final int DEFAULT_COST = 10;

  /// A salt and hash that match no password.
  private static final String DUMMY_HASH = ".".repeat(53);

  /// Ignores bytes after the 72nd, as Go does. All minor versions use the same algorithm.
  private static final BCrypt.Verifyer BCRYPT =
      BCrypt.verifyer(
          BCrypt.Version.VERSION_2Y, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2Y));

  private final SecretKeySpec key;
  private final Cache<ByteBuffer, Boolean> admitted =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(CACHE_SIZE).build();
  private final Cache<ByteBuffer, Boolean> refused =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(CACHE_SIZE).build();
  private final Semaphore running = new Semaphore(1, true);
  private final Semaphore waiting = new Semaphore(MAX_WAITING);

  enum Verdict {
    ADMITTED,
    REFUSED,
    /// The queue is full.
    BUSY
  }

  PasswordCheck(RandomGenerator random) {
    byte[] bytes = new byte[KEY_BYTES];
    random.nextBytes(bytes);
    key = new SecretKeySpec(bytes, MAC);
  }

  /// Verifies a password against `users`, which maps names to hashes.
  Verdict check(Map<String, String> users, String user, String password) {
    String known = users.get(user);
    String hash = known == null ? dummyHash(users) : known;
    ByteBuffer digest = digest(user, hash, password);
    if (admitted.getIfPresent(digest) != null) {
      return Verdict.ADMITTED;
    }
    if (refused.getIfPresent(digest) != null) {
      return Verdict.REFUSED;
    }
    if (!waiting.tryAcquire()) {
      return Verdict.BUSY;
    }
    try {
      boolean valid = compare(password, hash) && known != null;
      (valid ? admitted : refused).put(digest, true);
      return valid ? Verdict.ADMITTED : Verdict.REFUSED;
    } finally {
      waiting.release();
    }
  }

  private boolean compare(String password, String hash) {
    running.acquireUninterruptibly();
    try {
      return BCRYPT.verify(
              password.getBytes(StandardCharsets.UTF_8), hash.getBytes(StandardCharsets.US_ASCII))
          .verified;
    } finally {
      running.release();
    }
  }

  /// A hash with the highest cost of any user.
  private static String dummyHash(Map<String, String> users) {
    int cost = 0;
    for (String hash : users.values()) {
      cost = Math.max(cost, Integer.parseInt(hash.substring(4, 6)));
    }
    return "$2a$%02d$%s".formatted(cost == 0 ? DEFAULT_COST : cost, DUMMY_HASH);
  }

  private ByteBuffer digest(String user, String hash, String password) {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(key);
      for (String part : new String[] {user, hash, password}) {
        byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        mac.update(bytes);
      }
      return ByteBuffer.wrap(mac.doFinal());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + MAC, e);
    }
  }
}
