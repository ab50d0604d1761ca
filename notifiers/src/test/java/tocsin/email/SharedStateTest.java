package tocsin.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.MessagingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.Destinations;
import tocsin.http.Secret;
import tocsin.http.TestCertificate;
import tocsin.http.Tls;

/// Connections share sessions, TLS contexts and a timer.
final class SharedStateTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final CompletableFuture<Void> over = new CompletableFuture<>();

  @AfterEach
  void releaseTheServers() {
    over.complete(null);
  }

  /// Accepts everything, and reads no mail.
  private void serve(ServerSocket server) {
    Thread.ofVirtual()
        .start(() -> {
          while (!server.isClosed()) {
            try (Socket client = server.accept()) {
              var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
              client.getOutputStream().write("220 here\r\n".getBytes(UTF_8));
              for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                boolean isData = line.equals("DATA");
                client
                    .getOutputStream()
                    .write((isData ? "354 go\r\n" : "250 ok\r\n").getBytes(UTF_8));
                if (isData) {
                  over.join();
                }
              }
            } catch (IOException _) {
              // The client has refused the certificate.
            }
          }
        });
  }

  private static SmtpConnection connected(int port, Tls tls, Duration idle) throws Exception {
    var minute = Duration.ofMinutes(1);
    var limits = new EmailSettings.Limits(minute, idle, minute, minute);
    var server =
        new EmailSettings.Server(
            "here", "127.0.0.1", port, false, tls.ca().isPresent(), tls, limits);
    var from = AddressList.parse("a@example.org").mailboxes().getFirst();
    var connection = new SmtpConnection(server, from, List.of(from), new PlainSockets());
    connection.connectToAny(List.of(HERE), new Destinations(List.of(), List.of()));
    return connection;
  }

  @Test
  void theNextMailUsesAReplacedCaFile(@TempDir Path folder) throws Exception {
    var certificate = TestCertificate.named("mail");
    certificate.write(folder, "ca");
    TestCertificate.named("other").write(folder, "other");
    Path ca = folder.resolve("ca.crt");
    var tls =
        new Tls(
            Optional.of(Secret.in(ca)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            List.of());
    try (var server =
        certificate.server().getServerSocketFactory().createServerSocket(0, 0, HERE)) {
      serve(server);
      SmtpConnection trusting = connected(server.getLocalPort(), tls, Duration.ofMinutes(1));
      assertThat(trusting.isConnected()).isTrue();
      trusting.disconnect();

      Files.move(folder.resolve("other.crt"), ca, StandardCopyOption.REPLACE_EXISTING);

      assertThatThrownBy(() -> connected(server.getLocalPort(), tls, Duration.ofMinutes(1)))
          .hasStackTraceContaining("unable to find valid certification path");
    }
  }

  @Test
  @Timeout(50)
  void aBlockedWriteEnds() throws Exception {
    try (var server = new ServerSocket(0, 0, HERE)) {
      serve(server);
      SmtpConnection connection =
          connected(server.getLocalPort(), Tls.DEFAULT, Duration.ofSeconds(2));
      var body = new MailBody("line\n".repeat(4_000_000), "");

      assertThatThrownBy(() -> connection.deliver(Map.of(), body, () -> body))
          .isInstanceOf(MessagingException.class);
      connection.disconnect();
    }
  }
}
