package tocsin.server.api.alertmanager;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/// An error response in one of Alertmanager's two formats. Its API framework returns an object with
/// a code and a message, and its handlers return a string.
final class ApiException extends WebApplicationException {
  private static final long serialVersionUID = 1L;

  private ApiException(Response response) {
    super(response);
  }

  /// For example `{"code":602,"message":"labels in body is required"}`.
  static ApiException framework(int status, int code, String message) {
    return new ApiException(frameworkResponse(status, code, message));
  }

  static Response frameworkResponse(int status, int code, String message) {
    return json(status, "{\"code\":" + code + ",\"message\":" + quoted(message) + "}");
  }

  /// For example `"bad matcher format: foo"`.
  static ApiException handler(int status, String message) {
    return new ApiException(json(status, quoted(message) + "\n"));
  }

  private static Response json(int status, String body) {
    return Response.status(status).type(MediaType.APPLICATION_JSON_TYPE).entity(body).build();
  }

  static String quoted(String text) {
    return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
  }
}
