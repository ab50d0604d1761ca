package tocsin.server.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The addresses and routes of this host.
///
/// @param addresses those of the active interfaces, in Java's order
/// @param peerSources for each address of a peer, the local address from which it is reached
/// @param defaultSources the local addresses of the default routes
record HostNetwork(
    List<Local> addresses,
    Map<InetAddress, InetAddress> peerSources,
    Set<InetAddress> defaultSources) {

  /// Higher delays the start while DNS is down; lower ignores peers whose names resolve slowly.
  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(2);

  /// Reserved for documentation, so only a default route leads there.
  private static final List<InetAddress> ELSEWHERE =
      List.of(InetAddress.ofLiteral("203.0.113.1"), InetAddress.ofLiteral("2001:db8::1"));

  private static final int ANY_PORT = 9;

  /// An address, and the name of its interface.
  record Local(String device, InetAddress address) {}

  /// Reads the interfaces, and the routes to the peers whose names resolve.
  ///
  /// @param peers as `host:port`
  static HostNetwork read(List<String> peers) {
    List<CompletableFuture<List<InetAddress>>> lookups =
        peers.stream().map(HostNetwork::startLookup).toList();
    return new HostNetwork(
        localAddresses(),
        sources(lookups.stream().flatMap(each -> each.join().stream()).toList()),
        Set.copyOf(sources(ELSEWHERE).values()));
  }

  boolean has(InetAddress address) {
    return addresses.stream().anyMatch(each -> each.address().equals(address));
  }

  private static List<Local> localAddresses() {
    try {
      var found = new ArrayList<Local>();
      for (NetworkInterface device :
          NetworkInterface.networkInterfaces().filter(HostNetwork::isUp).toList()) {
        for (InetAddress address : device.inetAddresses().toList()) {
          // Drops the zone of an IPv6 address, which means nothing on another host.
          InetAddress plain = InetAddress.getByAddress(address.getAddress());
          found.add(new Local(device.getName(), plain));
        }
      }
      return found;
    } catch (IOException _) {
      return List.of();
    }
  }

  private static boolean isUp(NetworkInterface device) {
    try {
      return device.isUp();
    } catch (SocketException _) {
      return false;
    }
  }

  private static CompletableFuture<List<InetAddress>> startLookup(String peer) {
    return CompletableFuture.supplyAsync(
            () -> resolve(peer), Thread.ofPlatform().name("resolve").daemon()::start)
        .completeOnTimeout(List.of(), RESOLVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static List<InetAddress> resolve(String peer) {
    try {
      return List.of(InetAddress.getAllByName(peer.replaceAll("^\\[|]?:[^:]*$", "")));
    } catch (UnknownHostException _) {
      // The mesh retries the name, and logs it.
      return List.of();
    }
  }

  /// Connecting a datagram socket makes the kernel choose a route, and sends no packet.
  private static Map<InetAddress, InetAddress> sources(List<InetAddress> destinations) {
    Map<InetAddress, InetAddress> sources = new HashMap<>();
    for (InetAddress destination : destinations) {
      try (DatagramChannel socket = DatagramChannel.open()) {
        socket.connect(new InetSocketAddress(destination, ANY_PORT));
        sources.put(destination, socket.socket().getLocalAddress());
      } catch (IOException | UnsupportedAddressTypeException _) {
        // There is no route.
      }
    }
    return sources;
  }
}
