package tocsin.email;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A minimal SMTP server that can delay its final reply or reset the connection after it.
public final class FakeSmtpServer implements AutoCloseable {
  private final ServerSocket server;
  private final Duration pause;
  private final boolean resets;
  private volatile String senderReply = "250 ok";
  private volatile String messageReply = "250 ok";
  private final List<String> commands = new CopyOnWriteArrayList<>();

  /// @param pause the delay before it accepts the message
  /// @param resets whether it then resets the connection
  public FakeSmtpServer(Duration pause, boolean resets) throws IOException {
    this.server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    this.pause = pause;
    this.resets = resets;
    Thread.ofVirtual().start(this::serve);
  }

  public int port() {
    return server.getLocalPort();
  }

  /// Sets the reply to `MAIL FROM`.
  void replyToSender(String text) {
    senderReply = text;
  }

  /// Sets the reply to the end of a message.
  public void replyToMessage(String text) {
    messageReply = text;
  }

  /// The commands so far.
  List<String> commands() {
    return commands;
  }

  private void serve() {
    while (!server.isClosed()) {
      serveOne();
    }
  }

  private void serveOne() {
    try (Socket socket = server.accept();
        var in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      reply(socket, "220 here");
      boolean isData = false;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (isData && !line.equals(".")) {
          continue;
        }
        commands.add(line);
        if (isData) {
          Thread.sleep(pause);
        }
        boolean isAccepted = isData;
        isData = line.equals("DATA");
        if (line.startsWith("EHLO")) {
          reply(socket, "250-here\r\n250 SMTPUTF8");
        } else if (line.startsWith("MAIL")) {
          reply(socket, senderReply);
        } else if (isAccepted) {
          reply(socket, messageReply);
        } else {
          reply(socket, isData ? "354 go on" : "250 ok");
        }
        if (isAccepted && resets) {
          Thread.sleep(50); // lets the reply arrive before the reset
          socket.setSoLinger(true, 0);
          return;
        }
      }
    } catch (SocketException e) {
      // The client disconnected or the test ended.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void reply(Socket socket, String text) throws IOException {
    socket.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
