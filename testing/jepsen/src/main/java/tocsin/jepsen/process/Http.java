package tocsin.jepsen.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;

/// A minimal HTTP client.
public final class Http {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(2))
          .build();

  private Http() {}

  /// A response.
  public record Answer(int status, String body) {
    /// The body as JSON.
    public JsonNode json() {
      return parse(body);
    }

    /// Returns this response, or fails unless it is a success.
    public Answer required() {
      if (status / 100 != 2) {
        throw new AssertionError("HTTP " + status + ": " + body);
      }
      return this;
    }
  }

  /// JSON from text.
  public static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// A GET.
  public static Answer get(URI uri) {
    return send(HttpRequest.newBuilder(uri).GET());
  }

  /// A GET that may take longer than usual.
  public static Answer get(URI uri, Duration timeout) {
    return send(HttpRequest.newBuilder(uri).GET(), timeout);
  }

  /// A POST of JSON.
  public static Answer post(URI uri, String json) {
    return send(
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  /// A POST with these headers.
  public static Answer post(URI uri, Map<String, String> headers, byte[] body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri);
    headers.forEach(request::header);
    return send(request.POST(BodyPublishers.ofByteArray(body)));
  }

  /// A POST of samples as remote write 1.0 sends them, compressed.
  public static Answer postSamples(URI uri, byte[] packed) {
    return send(
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/x-protobuf")
            .header("Content-Encoding", "snappy")
            .header("X-Prometheus-Remote-Write-Version", "0.1.0")
            .POST(BodyPublishers.ofByteArray(packed)));
  }

  /// A DELETE.
  public static Answer delete(URI uri) {
    return send(HttpRequest.newBuilder(uri).DELETE());
  }

  private static Answer send(HttpRequest.Builder request) {
    return send(request, Duration.ofSeconds(10));
  }

  private static Answer send(HttpRequest.Builder request, Duration timeout) {
    try {
      HttpResponse<String> response =
          CLIENT.send(request.timeout(timeout).build(), BodyHandlers.ofString());
      return new Answer(response.statusCode(), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted in a request", e);
    }
  }
}
