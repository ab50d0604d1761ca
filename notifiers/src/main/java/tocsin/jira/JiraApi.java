package tocsin.jira;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.integration.SendResults;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Sends requests to Jira's REST API.
record JiraApi(HttpSender sender, String base) {
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/json", "Accept-Language", "en");

  /// Ends the attempt early with a result.
  static final class AttemptFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient SendResult delivery;

    AttemptFailedException(SendResult delivery) {
      this.delivery = delivery;
    }

    SendResult delivery() {
      return delivery;
    }
  }

  JiraApi version3() {
    return new JiraApi(sender, base.replace("/rest/api/2", "/rest/api/3"));
  }

  HttpResponse call(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    return requireSuccess(exchange(method, path, body));
  }

  HttpResponse exchange(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    HttpResponse response =
        sender.send(new Request(method, URI.create(base + path), body, HEADERS, Duration.ZERO));
    if (!response.isSuccess()) {
      requireLogin(response);
    }
    return response;
  }

  static HttpResponse requireSuccess(HttpResponse response) throws AttemptFailedException {
    if (!response.isSuccess()) {
      throw new AttemptFailedException(SendResults.judge(response));
    }
    return response;
  }

  /// Jira serves a request with wrong credentials as an anonymous one, which sees no issues. Only a
  /// header says so.
  static void requireLogin(HttpResponse response) throws AttemptFailedException {
    String reason = response.headers().getOrDefault("x-seraph-loginreason", "");
    if (reason.contains("AUTHENTICATED_FAILED") || reason.contains("AUTHENTICATION_DENIED")) {
      throw new AttemptFailedException(
          new Retryable(
              Duration.ZERO,
              FailureReason.AUTH_ERROR,
              "Jira did not accept the credentials (status "
                  + response.status()
                  + "); check whether the API token has expired"));
    }
  }
}
