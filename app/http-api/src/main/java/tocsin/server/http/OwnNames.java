package tocsin.server.http;

import com.google.common.net.InetAddresses;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/// The host names that another site cannot make resolve to this member. Thread-safe.
public final class OwnNames {
  /// Top-level domains that are reserved, or that private networks commonly use and public DNS
  /// lacks. A list of the public ones would age, and then admit new domains.
  private static final Set<String> PRIVATE_DOMAINS =
      Set.of(
          "localhost",
          "localdomain",
          "local",
          "internal",
          "intranet",
          "private",
          "corp",
          "home",
          "lan",
          "test",
          "svc",
          "consul");

  private final Supplier<? extends Collection<String>> configured;

  /// @param configured the member's further names. It may block, and is asked only for a name that
  ///   public DNS can have
  public OwnNames(Supplier<? extends Collection<String>> configured) {
    this.configured = configured;
  }

  /// @param host without a port; an IPv6 address is in brackets
  boolean include(String host) {
    String name = normalized(host);
    int lastDot = name.lastIndexOf('.');
    return lastDot < 0
        || InetAddresses.isUriInetAddress(name)
        || PRIVATE_DOMAINS.contains(name.substring(lastDot + 1))
        || name.endsWith(".home.arpa")
        || configured.get().stream().map(OwnNames::normalized).anyMatch(name::equals);
  }

  private static String normalized(String host) {
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }
}
