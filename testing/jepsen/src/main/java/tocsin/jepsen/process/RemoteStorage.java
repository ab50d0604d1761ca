package tocsin.jepsen.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import tocsin.jepsen.process.WebhookSink.Answer;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;

/// A fake remote storage. It records writes, returns 1 for every query, and can be made slow or
/// unavailable.
public final class RemoteStorage implements AutoCloseable {
  private final HttpServer server;
  private final List<Sample> samples = new CopyOnWriteArrayList<>();
  private volatile Answer answer = new Answer(200, Duration.ZERO);

  /// A written sample.
  ///
  /// @param arrivedMillis by the harness's clock, because the writer's may be skewed
  public record Sample(Map<String, String> labels, long arrivedMillis, double value) {
    /// Copies the labels.
    public Sample {
      labels = Map.copyOf(labels);
    }

    /// A label's value, empty when there is none.
    public String label(String name) {
      return labels.getOrDefault(name, "");
    }
  }

  /// A storage at an address, on any free port.
  public RemoteStorage(String address) {
    try {
      server = HttpServer.create(new InetSocketAddress(address, 0), 64);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/api/v1/write", this::write);
    server.createContext("/api/v1/", this::query);
    server.start();
  }

  public String url() {
    return "http://" + server.getAddress().getHostString() + ":" + server.getAddress().getPort();
  }

  /// Sets the response to later requests.
  public void answerWith(Answer next) {
    answer = next;
  }

  /// All accepted samples.
  public List<Sample> samples() {
    return List.copyOf(samples);
  }

  private Answer thought() {
    Answer now = answer;
    if (now.delay().isPositive()) {
      Waiting.pause(now.delay());
    }
    return now;
  }

  private void write(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] packed = exchange.getRequestBody().readAllBytes();
      Answer now = thought();
      if (now.status() == 200) {
        samples.addAll(read(packed));
      }
      exchange.sendResponseHeaders(now.status(), -1);
    }
  }

  private void query(HttpExchange exchange) throws IOException {
    try (exchange) {
      String asked =
          exchange.getRequestURI().getRawQuery()
              + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Answer now = thought();
      boolean restoration = URLDecoder.decode(asked, StandardCharsets.UTF_8).contains("ALERTS");
      String result =
          restoration
              ? ""
              : "{\"metric\":{},\"value\":[%d,\"1\"]}".formatted(System.currentTimeMillis() / 1000);
      byte[] body =
          ("{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
                  + result
                  + "]}}")
              .getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(now.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static List<Sample> read(byte[] packed) throws IOException {
    var snappy = new SnappyJavaDecompressor();
    byte[] message = new byte[snappy.getUncompressedLength(packed, 0)];
    snappy.decompress(packed, 0, packed.length, message, 0, message.length);
    var in = new ProtoIn(message);
    var all = new ArrayList<Sample>();
    while (in.next()) {
      if (in.field() == 1) {
        int outer = in.enter();
        series(in, all);
        in.leave(outer);
      } else {
        in.skip();
      }
    }
    return all;
  }

  private static void series(ProtoIn in, List<Sample> all) throws CorruptDataException {
    var labels = new HashMap<String, String>();
    while (in.next()) {
      int outer = in.enter();
      if (in.field() == 1) {
        String name = "";
        while (in.next()) {
          if (in.field() == 1) {
            name = in.text();
          } else {
            labels.put(name, in.text());
          }
        }
      } else {
        double value = 0;
        while (in.next()) {
          if (in.field() == 1) {
            value = in.f64();
          } else {
            in.skip();
          }
        }
        all.add(new Sample(labels, System.currentTimeMillis(), value));
      }
      in.leave(outer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
