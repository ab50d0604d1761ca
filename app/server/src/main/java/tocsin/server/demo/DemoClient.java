package tocsin.server.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.storage.codec.SeriesProto;

/// Runs the demo's background tasks, which use a member's API as any client would.
final class DemoClient implements AutoCloseable {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String base;
  private final PrintStream out;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Thread> threads = new ArrayList<>();

  DemoClient(String base, PrintStream out) {
    this.base = base;
    this.out = out;
  }

  interface Task {
    void run() throws IOException, InterruptedException;
  }

  void repeat(Duration interval, Task task) {
    threads.add(Thread.ofVirtual().name("demo").start(() -> loop(interval, task)));
  }

  private void loop(Duration interval, Task task) {
    try {
      while (true) {
        try {
          task.run();
        } catch (IOException e) {
          print("API request failed: " + e.getMessage());
        }
        Thread.sleep(interval);
      }
    } catch (InterruptedException _) {
      // The demo is stopping.
    }
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return JSON.readTree(send(request(path)));
  }

  void post(String path, Map<String, Object> json) throws IOException, InterruptedException {
    send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(JSON.writeValueAsString(json))));
  }

  void remoteWrite(byte[] message) throws IOException, InterruptedException {
    send(
        request("/api/v1/write")
            .headers("Content-Type", "application/x-protobuf", "Content-Encoding", "snappy")
            .POST(BodyPublishers.ofByteArray(SeriesProto.compress(message))));
  }

  void print(String event) {
    out.println(LocalTime.now(ZoneId.systemDefault()).format(CLOCK) + "  " + event);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base + path));
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    var response = http.send(request.build(), BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw new IOException("status " + response.statusCode() + ": " + response.body());
    }
    return response.body();
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    http.shutdownNow();
  }
}
