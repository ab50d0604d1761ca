package tocsin.jepsen;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import tocsin.jepsen.process.Http;

/// A fake of Slack's API for posting, updating and replying to messages.
final class FakeSlack implements AutoCloseable {
  private static final String TOKEN = "Bearer xoxb-1";
  private static final Map<String, String> CHANNELS = Map.of("#ops", "C7", "C7", "C7");

  private final HttpServer server;
  private final AtomicInteger next = new AtomicInteger(1);
  private final Map<String, String> messages = new ConcurrentSkipListMap<>();
  private final Map<String, List<String>> answers = new ConcurrentHashMap<>();

  FakeSlack() {
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 64);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/api/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode asked =
          Http.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      boolean known = TOKEN.equals(exchange.getRequestHeaders().getFirst("Authorization"));
      String method = exchange.getRequestURI().getPath().replace("/api/", "");
      byte[] answer =
          (known ? answer(method, asked) : error("invalid_auth")).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private String answer(String method, JsonNode asked) {
    String title = asked.path("attachments").path(0).path("title").asText();
    String channel = CHANNELS.getOrDefault(asked.path("channel").asText(), "");
    if (channel.isEmpty()) {
      return error("channel_not_found");
    }
    return switch (method) {
      case "chat.postMessage" -> post(title, asked.path("thread_ts").asText());
      case "chat.update" -> {
        String id = asked.path("ts").asText();
        yield messages.replace(id, title) == null ? error("message_not_found") : done(id);
      }
      default -> error("unknown_method");
    };
  }

  private String post(String title, String thread) {
    String id = "17000000%02d.000100".formatted(next.getAndIncrement());
    if (thread.isEmpty()) {
      messages.put(id, title);
    } else if (messages.containsKey(thread)) {
      answers.computeIfAbsent(thread, _ -> new CopyOnWriteArrayList<>()).add(title);
    } else {
      return error("thread_not_found");
    }
    return done(id);
  }

  private static String done(String id) {
    return "{\"ok\":true,\"channel\":\"C7\",\"ts\":\"" + id + "\"}";
  }

  private static String error(String word) {
    return "{\"ok\":false,\"error\":\"" + word + "\"}";
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/api/chat.postMessage";
  }

  /// The channel's messages, oldest first.
  List<String> messages() {
    return List.copyOf(messages.values());
  }

  /// The replies to the newest message.
  List<String> answers() {
    String newest = ((ConcurrentSkipListMap<String, String>) messages).lastKey();
    return answers.getOrDefault(newest, List.of());
  }

  /// Deletes all messages.
  void clear() {
    messages.clear();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
