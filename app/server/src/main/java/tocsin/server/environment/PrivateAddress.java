package tocsin.server.environment;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.server.environment.HostNetwork.Local;

/// Chooses the address to advertise to peers. The first of these wins:
///
/// 1. The private address from which a peer's private address is reached.
/// 2. The private address under which the peers' list has this host.
/// 3. The first private IPv4 address in Java's order, unless it is a bridge's. Nothing shows
///    whether the default route leads to the peers or only to a NAT, and clusters that were set up
///    with releases up to 0.5.0 rely on this choice.
/// 4. The address of the default route, and then any other, unless other hosts have it too.
/// 5. An address that other hosts have too, which is enough for members on one host.
final class PrivateAddress {
  /// Interfaces for a host's own containers and virtual machines.
  private static final Pattern HOST_ONLY =
      Pattern.compile(
          "(docker|podman|cni|nerdctl|virbr|lxcbr|lxdbr|incusbr|vboxnet|vmnet|kube-ipvs"
              + "|nodelocaldns).*|br-\\p{XDigit}{12}");

  /// What every guest gets from the NAT of VirtualBox and QEMU.
  private static final InetAddress GUEST_NAT = InetAddress.ofLiteral("10.0.2.15");

  private PrivateAddress() {}

  /// Chooses an address, which is private unless `orPublic` allows otherwise.
  static Optional<InetAddress> choose(HostNetwork host, boolean orPublic) {
    List<Local> usable =
        host.addresses().stream()
            .filter(each -> !each.address().isLoopbackAddress())
            .filter(each -> !each.address().isLinkLocalAddress())
            .filter(each -> orPublic || isPrivate(each.address()))
            .toList();
    return byPeers(host, usable)
        .or(() -> firstListed(usable, orPublic).filter(each -> !isHostOnly(each)))
        .or(() -> byDefaultRoute(host.defaultSources(), usable))
        .map(Local::address);
  }

  private static Optional<Local> byPeers(HostNetwork host, List<Local> usable) {
    List<InetAddress> sources =
        host.peerSources().entrySet().stream()
            .filter(route -> isPrivate(route.getKey()) && !host.has(route.getKey()))
            .map(route -> route.getValue())
            .toList();
    Predicate<Local> isSource = each -> sources.contains(each.address());
    Predicate<Local> isNamed =
        each -> host.peerSources().containsKey(each.address()) && !isShared(each);
    // An interface can have a temporary or floating address beside the one that peers know.
    List<String> devices = usable.stream().filter(isSource).map(Local::device).toList();
    return usable.stream()
        .filter(each -> isPrivate(each.address()) && !each.address().equals(GUEST_NAT))
        .filter(isSource.or(isNamed))
        .min(
            preferring(each -> devices.contains(each.device()))
                .thenComparing(PrivateAddress::isShared)
                .thenComparing(preferring(PrivateAddress::isIpv4))
                .thenComparing(preferring(isNamed)));
  }

  private static Optional<Local> firstListed(List<Local> usable, boolean orPublic) {
    return Stream.concat(
            usable.stream().filter(each -> each.address().isSiteLocalAddress()),
            orPublic ? usable.stream() : Stream.<Local>empty())
        .filter(PrivateAddress::isIpv4)
        .findFirst();
  }

  private static Optional<Local> byDefaultRoute(Set<InetAddress> sources, List<Local> usable) {
    return usable.stream()
        .min(
            Comparator.comparing(PrivateAddress::isShared)
                .thenComparing(preferring(each -> isPrivate(each.address())))
                .thenComparing(preferring(PrivateAddress::isIpv4))
                .thenComparing(preferring(each -> sources.contains(each.address()))));
  }

  private static Comparator<Local> preferring(Predicate<Local> better) {
    return Comparator.comparing(better.negate()::test);
  }

  private static boolean isIpv4(Local local) {
    return local.address() instanceof Inet4Address;
  }

  /// Whether other hosts are likely to have the same address.
  private static boolean isShared(Local local) {
    return isHostOnly(local) || local.address().equals(GUEST_NAT);
  }

  private static boolean isHostOnly(Local local) {
    return HOST_ONLY.matcher(local.device()).matches();
  }

  /// Whether an address is in the ranges of RFC 1918, in 100.64.0.0/10 or in fc00::/7.
  private static boolean isPrivate(InetAddress address) {
    byte[] bytes = address.getAddress();
    return address instanceof Inet4Address
        ? address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xc0) == 64)
        : (bytes[0] & 0xfe) == 0xfc;
  }
}
