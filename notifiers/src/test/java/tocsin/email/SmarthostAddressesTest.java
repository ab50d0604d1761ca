package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.MessagingException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Cidr;
import tocsin.http.Destinations;
import tocsin.http.TestNetworks;
import tocsin.http.Tls;
import tocsin.integration.Fixtures;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class SmarthostAddressesTest {
  private static final List<InetAddress> ADDRESSES =
      List.of(InetAddress.ofLiteral("127.0.0.2"), InetAddress.ofLiteral("127.0.0.1"));

  private static Destinations denying(String block) {
    return new Destinations(List.of(), List.of(Cidr.parse(block)));
  }

  private static SmtpConnection connection(int port) throws Exception {
    var server =
        new EmailSettings.Server(
            "here", "mail", port, false, false, Tls.DEFAULT, EmailSettings.Limits.DEFAULT);
    var from = AddressList.parse("a@example.org").mailboxes().getFirst();
    return new SmtpConnection(server, from, List.of(from), new PlainSockets());
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.2/32", "127.0.0.9/32"})
  void anAddressThatIsDeniedOrDownIsSkipped(String denied) throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false)) {
      SmtpConnection connection = connection(server.port());
      connection.connectToAny(ADDRESSES, denying(denied));
      assertThat(server.commands()).containsExactly("EHLO here");
      connection.disconnect();
    }
  }

  @Test
  void aDeniedAddressDoesNotHideThatAnAllowedOneIsDown() throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false)) {
      assertThatThrownBy(
              () -> connection(server.port()).connectToAny(ADDRESSES, denying("127.0.0.1/32")))
          .isInstanceOf(MessagingException.class)
          .hasMessageContaining("127.0.0.2");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeniedSmarthostIsRefused(boolean implicitTls) throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false);
        var network = TestNetworks.network(denying("127.0.0.0/8"), Map.of())) {
      SendResult result =
          Fixtures.read(
                  new EmailKind(),
                  network,
                  "{to: a@example.org, from: b@example.org, smarthost: '127.0.0.1:%d', force_implicit_tls: %s}"
                      .formatted(server.port(), implicitTls))
              .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(result)
          .isInstanceOfSatisfying(
              SendResult.Refused.class,
              refused -> assertThat(refused.cause()).contains("127.0.0.1 is denied"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1: %d", " 127.0.0.1:%d "})
  void spacesAroundTheHostAndThePortAreIgnored(String smarthost) throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false);
        var network = TestNetworks.network(Destinations.DEFAULT, Map.of())) {
      String settings =
          "{to: a@example.org, from: b@example.org, smarthost: '%s', require_tls: false}"
              .formatted(smarthost.formatted(server.port()));
      assertThat(
              Fixtures.read(new EmailKind(), network, settings)
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(SendResult.Delivered.class);
    }
  }
}
