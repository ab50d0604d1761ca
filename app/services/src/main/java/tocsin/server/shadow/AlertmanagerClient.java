package tocsin.server.shadow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import tocsin.http.HttpSender;
import tocsin.labels.Labels;
import tocsin.net.WebUrl;

/// Reads from the shadowed Alertmanager, trying its replicas in order. It never writes.
public record AlertmanagerClient(List<URI> replicas, HttpSender sender) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  JsonNode silences() throws IOException, InterruptedException {
    return list("/api/v2/silences");
  }

  /// The unresolved alerts that have these labels.
  JsonNode alerts(Labels labels) throws IOException, InterruptedException {
    var query = new StringJoiner("&", "/api/v2/alerts?", "");
    labels.forEachLabel((name, value) -> {
      // Older versions cannot parse other names or escapes. Fewer filters only return more.
      if (name.matches("[a-zA-Z_]\\w*") && value.matches("[^\"\\\\\\p{Cntrl}]{1,200}")) {
        query.add("filter=" + URLEncoder.encode(name + "=\"" + value + "\"", UTF_8));
      }
    });
    return list(query.toString());
  }

  private JsonNode list(String path) throws IOException, InterruptedException {
    var errors = new StringJoiner("; ");
    for (URI replica : replicas) {
      try {
        return list(URI.create(replica + path));
      } catch (IOException | IllegalArgumentException e) {
        errors.add(WebUrl.withoutLogin(replica) + ": " + e.getMessage());
      }
    }
    throw new IOException(errors.toString());
  }

  private JsonNode list(URI url) throws IOException, InterruptedException {
    HttpSender.Whole response =
        sender.whole(new HttpSender.Request("GET", url, new byte[0], Map.of(), TIMEOUT));
    if (response.status() != 200) {
      throw new IOException("unexpected status code " + response.status());
    }
    JsonNode list = AlertmanagerJson.parse(new String(response.body(), UTF_8));
    if (!list.isArray()) {
      throw new IOException("the response is not a JSON array");
    }
    return list;
  }
}
