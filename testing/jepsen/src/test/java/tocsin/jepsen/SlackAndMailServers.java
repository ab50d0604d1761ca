package tocsin.jepsen;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A Slack webhook and a mail server on loopback, which accept and record everything.
final class SlackAndMailServers implements AutoCloseable {
  final List<String> slackMessages = new CopyOnWriteArrayList<>();
  final List<String> smtpLines = new CopyOnWriteArrayList<>();
  private final HttpServer slack =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ServerSocket smtp = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  SlackAndMailServers() throws IOException {
    slack.createContext("/", this::receiveMessage);
    slack.start();
    Thread.startVirtualThread(this::acceptMail);
  }

  String slackUrl() {
    return "http://127.0.0.1:" + slack.getAddress().getPort();
  }

  String smarthost() {
    return "127.0.0.1:" + smtp.getLocalPort();
  }

  private void receiveMessage(HttpExchange exchange) throws IOException {
    try (exchange) {
      slackMessages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write("ok".getBytes(UTF_8));
    }
  }

  private void acceptMail() {
    while (!smtp.isClosed()) {
      try (Socket client = smtp.accept()) {
        receiveMail(client);
      } catch (IOException e) {
        smtpLines.add("connection ended: " + e);
      }
    }
  }

  private void receiveMail(Socket client) throws IOException {
    var input = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
    reply(client, "220 localhost");
    boolean inBody = false;
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      smtpLines.add(line);
      if (!inBody || line.equals(".")) {
        inBody = line.equals("DATA");
        reply(
            client,
            switch (line.split(" ", 2)[0]) {
              case "EHLO" -> "250-localhost\r\n250 AUTH PLAIN";
              case "AUTH" -> "235 Authenticated";
              case "DATA" -> "354 Continue";
              case "QUIT" -> "221 Bye";
              default -> "250 OK";
            });
      }
    }
  }

  private static void reply(Socket client, String text) throws IOException {
    client.getOutputStream().write((text + "\r\n").getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    slack.stop(0);
    smtp.close();
  }
}
