package tocsin.server.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import tocsin.server.cli.command.ApiServer.Response;
import tocsin.server.cli.output.Json;

/// A client of Alertmanager's API v2, with amtool's error messages.
public final class AlertmanagerApi {
  private static final String BASE = "/api/v2";
  private static final Map<Integer, String> WORDS =
      Map.of(400, "BadRequest", 404, "NotFound", 500, "InternalServerError");

  private final ApiServer http;

  AlertmanagerApi(ApiServer http) {
    this.http = http;
  }

  /// The server answered with an error.
  public static final class ApiError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    private ApiError(int status, String message) {
      super(message);
      this.status = status;
    }

    public int status() {
      return status;
    }
  }

  public JsonNode status() {
    return json(required("GET /status", "getStatus", http.get(BASE + "/status")));
  }

  public JsonNode alerts(List<Entry<String, String>> query) {
    Response response = http.get(BASE + "/alerts" + QueryString.of(query));
    return json(required("GET /alerts", "getAlerts", response));
  }

  public void postAlerts(JsonNode alerts) {
    Response response = http.postJson(BASE + "/alerts", alerts.toString());
    required("POST /alerts", "postAlerts", response);
  }

  public JsonNode silences(List<Entry<String, String>> query) {
    Response response = http.get(BASE + "/silences" + QueryString.of(query));
    return json(required("GET /silences", "getSilences", response));
  }

  public JsonNode silence(String id) {
    Response response = http.get(BASE + "/silence/" + QueryString.encode(id));
    return json(required("GET /silence/{silenceID}", "getSilence", response));
  }

  public void expire(String id) {
    Response response = http.delete(BASE + "/silence/" + QueryString.encode(id));
    required("DELETE /silence/{silenceID}", "deleteSilence", response);
  }

  /// Creates or updates a silence.
  ///
  /// @return its id
  /// @throws ApiError if the server rejects it
  public String postSilence(JsonNode silence) {
    Response response = http.postJson(BASE + "/silences", silence.toString());
    if (!response.isSuccess()) {
      throw new ApiError(response.status(), error("POST /silences", "postSilences", response));
    }
    return json(response.body()).path("silenceID").asText();
  }

  private static String required(String call, String operation, Response response) {
    if (!response.isSuccess()) {
      throw new CommandException(error(call, operation, response));
    }
    return response.body();
  }

  private static String error(String call, String operation, Response response) {
    String word = WORDS.get(response.status());
    String body = response.body().strip();
    if (word == null) {
      return "[%s][%d] %s default  %s".formatted(call, response.status(), operation, body);
    }
    return "[%s][%d] %s%s %s".formatted(call, response.status(), operation, word, body).strip();
  }

  private static JsonNode json(String body) {
    try {
      return Json.MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      throw new CommandException("the server's response is not JSON: " + e.getOriginalMessage());
    }
  }
}
