package tocsin.server.environment;

import java.security.Security;

/// The JVM keeps the addresses of a name for 30 s, and its absence for 10 s. A pod's name changes
/// its address whenever the pod is replaced, and members that cannot find each other page alone.
public final class NameCache {
  /// It only spares the resolver a burst of connections to one host.
  private static final String SECONDS = "1";

  private NameCache() {}

  /// Shortens both times, unless the user has set them. Call it before the first lookup.
  public static void shorten() {
    if (Security.getProperty("networkaddress.cache.ttl") == null) {
      Security.setProperty(
          "networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", SECONDS));
    }
    Security.setProperty(
        "networkaddress.cache.negative.ttl",
        System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
  }
}
