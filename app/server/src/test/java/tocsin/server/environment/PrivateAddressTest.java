package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.environment.HostNetwork.Local;

final class PrivateAddressTest {
  /// See [#host] for the notation.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Docker | docker0=172.17.0.1 eth1=10.2.0.5 *eth0=10.1.0.5 | 10.1.0.5
          Compose | br-0123456789ab=172.18.0.1 *br0=10.1.0.5 | 10.1.0.5
          any bridge | lab=172.17.0.1 *eth0=10.1.0.5>10.9.0.6 | 10.1.0.5
          second network | *eth1=10.2.0.5 eth0=10.1.0.5>10.1.0.6 | 10.1.0.5
          only its own name | *eth1=10.2.0.5 eth0=10.1.0.5>10.1.0.5 | 10.1.0.5
          own name elsewhere | eth1=10.2.0.5>10.2.0.5 eth0=10.1.0.5>10.1.0.6 | 10.1.0.5
          Debian | docker0=172.17.0.1 *eth0=10.1.0.5 lo=127.0.0.1>127.0.1.1 | 10.1.0.5
          peers in containers | docker0=172.17.0.1>172.17.0.2 *eth0=10.1.0.5 | 172.17.0.1
          any NAT, no peers | eth1=10.1.0.5 *eth0=192.168.5.15 | 10.1.0.5
          NAT and Docker | docker0=172.17.0.1 eth1=10.1.0.5 *eth0=10.0.2.15 | 10.1.0.5
          forwarded port | eth1=10.1.0.5 *eth0=10.0.2.15>10.0.2.2 | 10.1.0.5
          NAT network | *eth0=fd17::5 *eth0=10.0.2.15>10.0.2.4 | 10.0.2.15
          NAT network, no peers | *eth0=fd17::5 *eth0=10.0.2.15 | 10.0.2.15
          public peers | wg0=10.8.0.1 *eth0=10.1.0.5>192.0.2.6 | 10.8.0.1
          public main | *eth0=192.0.2.5>192.0.2.6 eth1=10.1.0.5 | 10.1.0.5
          public and Docker | docker0=172.17.0.1 *eth0=192.0.2.5 eth1=10.1.0.5 | 10.1.0.5
          only a bridge | docker0=172.17.0.1 *eth0=192.0.2.5 | 172.17.0.1
          pod | *eth0=100.64.3.5 | 100.64.3.5
          unused overlay | tailscale0=100.64.3.5 *eth0=10.1.0.5 | 10.1.0.5
          used overlay | tailscale0=100.64.3.5>100.127.0.1 *eth0=10.1.0.5 | 100.64.3.5
          IPv6 | docker0=172.17.0.1 eth0=fe80::5 *eth0=fd00::5 | fd00::5
          temporary IPv6 | *eth0=fd00::99>fd00::6 eth0=fd00::5>fd00::5 | fd00::5
          dual stack | *eth0=fd00::5>fd00::6 *eth0=10.1.0.5>10.1.0.6 | 10.1.0.5
          """)
  void choosesAnAddressThatPeersCanReach(String name, String host, String expected) {
    assertThat(PrivateAddress.choose(host(host), false))
        .as(name)
        .contains(InetAddress.ofLiteral(expected));
  }

  @Test
  void aPublicAddressMustBeAllowed() {
    assertThat(PrivateAddress.choose(host("*eth0=100.128.0.1 eth0=2001:db8::5"), false)).isEmpty();
    assertThat(PrivateAddress.choose(host("docker0=172.17.0.1 *eth0=192.0.2.5"), true))
        .contains(InetAddress.ofLiteral("192.0.2.5"));
    assertThat(PrivateAddress.choose(host("*eth0=192.0.2.5 eth1=10.1.0.5"), true))
        .contains(InetAddress.ofLiteral("10.1.0.5"));
  }

  /// Parses words of the form `interface=address`. A leading `*` marks the default route, and
  /// `>peer` a peer that is reached from that address.
  private static HostNetwork host(String text) {
    List<Local> addresses = new ArrayList<>();
    Map<InetAddress, InetAddress> sources = new HashMap<>();
    var defaults = new HashSet<InetAddress>();
    for (String word : text.split(" ", -1)) {
      String[] parts = word.replace("*", "").split("[=>]", -1);
      InetAddress address = InetAddress.ofLiteral(parts[1]);
      addresses.add(new Local(parts[0], address));
      if (word.startsWith("*")) {
        defaults.add(address);
      }
      if (parts.length > 2) {
        sources.put(InetAddress.ofLiteral(parts[2]), address);
      }
    }
    return new HostNetwork(addresses, sources, defaults);
  }
}
