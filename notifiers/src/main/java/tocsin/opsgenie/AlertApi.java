package tocsin.opsgenie;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Network;
import tocsin.integration.Json;
import tocsin.integration.Urls;

/// Sends requests to Opsgenie, which queues them, and reads their results.
record AlertApi(HttpSender sender, Network network, URI api, String key) {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

  /// The pause doubles after each, so together they wait 6.3 s.
  private static final int POLLS = 6;

  /// What became of an accepted request.
  sealed interface Result {
    record Succeeded() implements Result {}

    record Failed(String status) implements Result {}

    /// It has not been processed yet, or its status is unavailable for now.
    record Pending() implements Result {}

    /// The server reports no results, or the key may not read them.
    record Unknown() implements Result {}
  }

  HttpResponse send(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    var headers = Map.of("Content-Type", "application/json", "Authorization", "GenieKey " + key);
    return sender.send(new Request(method, Urls.below(api, path), body, headers, Duration.ZERO));
  }

  /// Waits until the request that got this response has been processed.
  Result await(HttpResponse accepted) throws InterruptedException {
    String id = Json.text(Json.object(accepted.body()), "requestId");
    if (id.isEmpty()) {
      return new Result.Unknown();
    }
    for (int poll = 0; poll < POLLS; poll++) {
      network.pause(FIRST_PAUSE.multipliedBy(1L << poll));
      try {
        Optional<Result> result =
            result(send("GET", "v2/alerts/requests/" + Urls.segment(id), new byte[0]));
        if (result.isPresent()) {
          return result.get();
        }
      } catch (IOException _) {
        // The request itself was accepted, so this must not make the caller repeat it.
        break;
      }
    }
    return new Result.Pending();
  }

  /// Empty while the request is queued, which Opsgenie reports as 404.
  private static Optional<Result> result(HttpResponse response) {
    Map<String, Object> data = Json.object(Json.object(response.body()).get("data"));
    if (response.isSuccess()
        && data.getOrDefault("isSuccess", data.get("success")) instanceof Boolean success) {
      return Optional.of(
          success ? new Result.Succeeded() : new Result.Failed(Json.text(data, "status")));
    }
    return switch (response.status()) {
      case 404 -> Optional.empty();
      case 429, 500, 502, 503, 504 -> Optional.of(new Result.Pending());
      default -> Optional.of(new Result.Unknown());
    };
  }
}
