package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HostNamesTest {
  @Test
  void theFullNameIsFoundWhereverTheMachineHasIt() {
    assertThat(
            HostNames.of(
                "Mon1",
                Stream.of("nameserver 127.0.0.53", "search eu.example.org example.org # office"),
                Stream.of("127.0.1.1\tmon1 MON1.example.net", "mon1.example.com")))
        .containsExactly(
            "Mon1",
            "mon1.eu.example.org",
            "mon1.example.org",
            "mon1.example.net",
            "mon1.example.com");
  }

  @Test
  void theNamesOfOtherSitesInTheHostsFileAreNotTheMachines() {
    assertThat(
            HostNames.of(
                "mon1.example.org",
                Stream.of("# search example.com"),
                Stream.of("127.0.0.1 ads.example.com mon10.example.com # mon1.example.net")))
        .containsExactly("mon1.example.org");
  }
}
