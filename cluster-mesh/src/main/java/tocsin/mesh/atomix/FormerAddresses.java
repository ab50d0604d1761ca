package tocsin.mesh.atomix;

import com.google.common.cache.CacheBuilder;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Remembers members' former addresses. A DNS cache, as in Kubernetes, returns them for a while
/// after a pod has moved, and they must not count as missing members.
final class FormerAddresses {
  private static final int MAX_ENTRIES = 1_000;

  private final Map<String, Boolean> were =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_ENTRIES)
          .<String, Boolean>build()
          .asMap();

  /// Starts with this member's address before its restart, which may be empty.
  FormerAddresses(String own) {
    were.put(own, true);
  }

  void seen(Collection<String> addresses) {

    addresses.forEach(address -> were.put(address, true));
  }

  /// Whether an address was used and has been vacated. The members are read last, so that one which
  /// is joining does not count as gone.
  ///
  /// @param expected gives the addresses of live and failed members
  boolean isLeft(String address, Supplier<Set<String>> expected) {
    return were.containsKey(address) && !expected.get().contains(address);
  }
}
