package tocsin.server.http;

import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The host names that another site cannot make resolve to this member. Thread-safe.
public final class OwnNames {
  /// The list of public suffixes is not asked about countries, of which it has some only by their
  /// subdomains, about encoded names, or about the domain that stands for a public one.
  private static final Pattern PLAIN_DOMAIN = Pattern.compile("(?!xn--|example$).{3,}");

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
        || isPrivate(name.substring(lastDot + 1))
        || name.endsWith(".home.arpa")
        || configured.get().stream().map(OwnNames::normalized).anyMatch(name::equals);
  }

  /// Whether public DNS lacks a top-level domain, such as `lan` or a Kubernetes namespace.
  private static boolean isPrivate(String domain) {
    return PLAIN_DOMAIN.matcher(domain).matches()
        && InternetDomainName.isValid(domain)
        && !InternetDomainName.from(domain).hasPublicSuffix();
  }

  private static String normalized(String host) {
    return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }
}
