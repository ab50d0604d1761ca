package tocsin.jepsen.release;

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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// An SMTP server on loopback that accepts any login, and can greylist recipients.
public final class MailSink implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final List<Mail> mails = new CopyOnWriteArrayList<>();
  private volatile List<String> greylisted = List.of();

  /// @param commands the accepted SMTP commands before the message
  public record Mail(List<String> commands, String message) {
    boolean reached(String recipient) {
      return commands.contains(recipientCommand(recipient));
    }
  }

  public MailSink() throws IOException {
    Thread.startVirtualThread(this::listen);
  }

  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  public List<Mail> mails() {
    return List.copyOf(mails);
  }

  /// Defers these recipients from now on, and accepts all others.
  void greylist(String... recipients) {
    greylisted = List.of(recipients);
  }

  private static String recipientCommand(String recipient) {
    return "RCPT TO:<" + recipient + ">";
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
    var commands = new ArrayList<String>();
    out.print("220 ready\r\n");
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (greylisted.stream().map(MailSink::recipientCommand).anyMatch(line::equals)) {
        out.print("450 4.2.0 Greylisted\r\n");
        continue;
      }
      if (line.equals("DATA")) {
        out.print("354 continue\r\n");
        String message =
            in.lines()
                .takeWhile(each -> !each.equals("."))
                .map(each -> each.replaceFirst("^\\.", ""))
                .collect(Collectors.joining("\r\n"));
        mails.add(new Mail(List.copyOf(commands), message));
      }
      commands.add(line);
      out.print(
          switch (line.split(" ", 2)[0]) {
            case "EHLO" -> "250-ready\r\n250 AUTH PLAIN\r\n";
            case "AUTH" -> "235 accepted\r\n";
            case "QUIT" -> "221 closing\r\n";
            default -> "250 OK\r\n";
          });
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
