package tocsin.server.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the names of this machine. Each comes from its own files or from the owner of one of its
/// addresses, so another site cannot choose it.
public final class HostNames {
  private static final Pattern SPACE = Pattern.compile("\\s+");

  private HostNames() {}

  /// The host name with each of its domains, and the names of its addresses. Blocks for lookups in
  /// DNS.
  public static List<String> all() {
    // Java says "localhost" if the machine's own name does not resolve.
    String host = lines("/proc/sys/kernel/hostname").findFirst().orElseGet(Networks::hostName);
    var names = of(host, lines("/etc/resolv.conf"), lines("/etc/hosts"));
    return Stream.concat(names.stream(), ofAddresses()).toList();
  }

  /// @param resolver the lines of `resolv.conf`
  /// @param known the lines of `hosts`, which may also name other sites in order to block them
  static List<String> of(String host, Stream<String> resolver, Stream<String> known) {
    String prefix = host.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT) + ".";
    var names = new ArrayList<>(List.of(host));
    resolver
        .filter(line -> line.startsWith("search") || line.startsWith("domain"))
        .flatMap(line -> words(line).skip(1))
        .forEach(domain -> names.add(prefix + domain));
    known.flatMap(HostNames::words).filter(name -> name.startsWith(prefix)).forEach(names::add);
    return names;
  }

  private static Stream<String> words(String line) {
    return SPACE.splitAsStream(line.replaceFirst("#.*", "").toLowerCase(Locale.ROOT));
  }

  private static Stream<String> ofAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .map(InetAddress::getCanonicalHostName);
    } catch (SocketException _) {
      return Stream.empty();
    }
  }

  /// None if the system has no such file.
  private static Stream<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1).stream();
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}
