package tocsin.server.ui.page;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.server.http.Caller;

/// The fields of a form or query string. A missing field reads as empty.
public record Fields(MultivaluedMap<String, String> values) {
  /// @param values null for a POST without a body
  public Fields(@Nullable MultivaluedMap<String, String> values) {
    this.values = values == null ? new MultivaluedHashMap<>() : values;
  }

  public static Fields of(UriInfo uri) {
    return new Fields(uri.getQueryParameters());
  }

  /// The first value, normalized.
  public String get(String name) {
    String value = values.getFirst(name);
    return value == null ? "" : normalize(value);
  }

  /// All values that are not blank, normalized.
  public List<String> all(String name) {
    return values.getOrDefault(name, List.of()).stream()
        .map(Fields::normalize)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  /// The logged-in user, or the `createdBy` field if there is no authentication.
  public String author() {
    String user = Caller.current().name();
    return user.isEmpty() ? get("createdBy") : user;
  }

  /// Strips the text and undoes the browser's conversion of line breaks to CRLF.
  public static String normalize(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n').strip();
  }
}
