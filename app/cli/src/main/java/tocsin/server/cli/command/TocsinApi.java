package tocsin.server.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import tocsin.server.cli.command.ApiServer.Response;
import tocsin.server.cli.output.Json;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ErrorResponse;
import tocsin.server.responses.ExplainResponse;

/// A client of Tocsin's own API.
public final class TocsinApi {
  private static final String BASE = "/api/tocsin/v1";

  private final ApiServer http;

  TocsinApi(ApiServer http) {
    this.http = http;
  }

  public JsonNode get(String path) {
    return json(http.get(BASE + path));
  }

  /// Reads a response that is not JSON.
  public String text(String path) {
    Response response = http.get(BASE + path);
    if (!response.isSuccess()) {
      json(response); // throws the server's error
    }
    return response.body();
  }

  /// Reads a route that Alertmanager lacks; a missing node from it.
  public JsonNode optional(String path) {
    Response response = http.get(BASE + path);
    return response.status() == 404 || response.status() == 405
        ? MissingNode.getInstance()
        : json(response);
  }

  /// Reads a route whose 404 has a `verdict` on why nothing matches, and returns that body too.
  public JsonNode search(String path) {
    Response response = http.get(BASE + path);
    if (response.status() == 404) {
      try {
        JsonNode body = Json.MAPPER.readTree(response.body());
        if (body.isObject()
            && !ApiJson.MAPPER
                .treeToValue(body, ExplainResponse.NotFound.class)
                .verdict()
                .isEmpty()) {
          return body;
        }
      } catch (JsonProcessingException _) {
        // A proxy or an Alertmanager has answered, which is reported below.
      }
    }
    return json(response);
  }

  public JsonNode post(String path) {
    return json(http.postJson(BASE + path, ""));
  }

  public JsonNode post(String path, JsonNode body) {
    return json(http.postJson(BASE + path, body.toString()));
  }

  /// Posts an empty request whose response can take `extraTimeout` longer than `--timeout`.
  public JsonNode postSlow(String path, Duration extraTimeout) {
    return json(http.postSlow(BASE + path, extraTimeout));
  }

  /// Posts an empty request and streams the response to `sink`.
  ///
  /// @param extraTimeout added to `--timeout`
  public void download(String path, Duration extraTimeout, OutputStream sink) {
    Response response = http.download(BASE + path, extraTimeout, sink);
    if (!response.isSuccess()) {
      json(response); // throws the server's error
    }
  }

  public JsonNode delete(String path) {
    return json(http.delete(BASE + path));
  }

  /// Reads a response as its record. JSON output prints the tree instead, which keeps the fields of
  /// later releases.
  public static <T> T read(JsonNode response, Class<T> type) {
    try {
      return ApiJson.MAPPER.treeToValue(response, type);
    } catch (JsonProcessingException e) {
      throw new CommandException("unexpected response from the server: " + e.getOriginalMessage());
    }
  }

  /// Reads a response that is an array of records.
  public static <T> List<T> readAll(JsonNode response, Class<T> type) {
    return response.valueStream().map(each -> read(each, type)).toList();
  }

  /// The reason in an error response, or else its whole body.
  public static String reason(String body) {
    try {
      ErrorResponse refusal = ApiJson.MAPPER.readValue(body, ErrorResponse.class);
      return refusal == null || refusal.error().isEmpty() ? body.strip() : refusal.error();
    } catch (JsonProcessingException _) {
      return body.strip();
    }
  }

  private static JsonNode json(Response response) {
    if (!response.isSuccess()) {
      throw new CommandException(
          "the server answered " + response.status() + ": " + reason(response.body()));
    }
    try {
      return Json.MAPPER.readTree(response.body());
    } catch (JsonProcessingException e) {
      throw new CommandException("the server's response is not JSON: " + e.getOriginalMessage());
    }
  }
}
