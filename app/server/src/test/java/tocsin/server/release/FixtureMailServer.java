package tocsin.server.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// An SMTP server on loopback that can greylist recipients.
final class FixtureMailServer implements AutoCloseable {
  private static final String SUBJECT = "Subject: ";

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final List<Mail> mails = new CopyOnWriteArrayList<>();
  private volatile Set<String> greylisted = Set.of();

  private record Mail(List<String> recipients, String subject) {}

  FixtureMailServer() throws IOException {
    Thread.startVirtualThread(this::listen);
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /// Defers these recipients from now on, and accepts all others.
  void greylist(String... recipients) {
    greylisted = Set.of(recipients);
  }

  /// The subjects of the mails that were accepted for a recipient.
  List<String> subjects(String recipient) {
    return mails.stream()
        .filter(mail -> mail.recipients().contains(recipient))
        .map(Mail::subject)
        .toList();
  }

  private void listen() {
    try (Socket socket = server.accept()) {
      Thread.startVirtualThread(this::listen);
      serve(
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)),
          new PrintStream(socket.getOutputStream(), true, UTF_8));
    } catch (IOException | UncheckedIOException _) {
      // The client disconnected, or the server was closed.
    }
  }

  private void serve(BufferedReader in, PrintStream out) throws IOException {
    var recipients = new ArrayList<String>();
    out.print("220 ready\r\n");
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.startsWith("RCPT")) {
        String recipient = line.replaceAll(".*<|>.*", "");
        if (greylisted.contains(recipient)) {
          out.print("450 4.2.0 Greylisted\r\n");
          continue;
        }
        recipients.add(recipient);
      } else if (line.equals("DATA")) {
        out.print("354 continue\r\n");
        List<String> subjects =
            in.lines()
                .takeWhile(each -> !each.equals("."))
                .filter(each -> each.startsWith(SUBJECT))
                .toList();
        mails.add(
            new Mail(List.copyOf(recipients), subjects.getFirst().substring(SUBJECT.length())));
        recipients.clear();
      }
      out.print(line.equals("QUIT") ? "221 closing\r\n" : "250 OK\r\n");
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
