package tocsin.http;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Restricts the addresses that Tocsin connects to. `allow` overrides `deny`, and unlisted
/// addresses are allowed. Each connection is checked after DNS resolution, so redirects and DNS
/// rebinding cannot bypass the rules.
public record Destinations(List<Cidr> allow, List<Cidr> deny) {
  /// Denies cloud metadata services and link-local, multicast and broadcast addresses.
  public static final Destinations DEFAULT =
      new Destinations(
          List.of(),
          Stream.of(
                  "169.254.0.0/16",
                  "fe80::/10",
                  "fd00:ec2::/32",
                  "100.100.100.200/32",
                  "192.0.0.192/32",
                  "168.63.129.16/32",
                  "224.0.0.0/4",
                  "ff00::/8",
                  "255.255.255.255/32")
              .map(Cidr::parse)
              .toList());

  /// Copies the lists.
  public Destinations {
    allow = List.copyOf(allow);
    deny = List.copyOf(deny);
  }

  /// The range that denies an address, if any.
  public Optional<Cidr> forbids(InetAddress address) {
    if (allow.stream().anyMatch(block -> block.contains(address))) {
      return Optional.empty();
    }
    return deny.stream().filter(block -> block.contains(address)).findFirst();
  }

  /// Checks that an address is allowed.
  ///
  /// @throws UnsendableException naming the address and the range that denies it
  public void check(InetAddress address) throws UnsendableException {
    Optional<Cidr> block = forbids(address);
    if (block.isPresent()) {
      throw new UnsendableException(
          "the destination "
              + address.getHostAddress()
              + " is denied: it is in "
              + block.get()
              + " (destinations.allow can permit it)");
    }
  }
}
