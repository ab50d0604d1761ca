package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;

/// The few requests that the sidecar sends to Kubernetes.
record KubernetesApi(ApiServer server) {
  private static final int PAGE_SIZE = 25;

  /// A larger page is read again one object at a time.
  private static final int MAX_PAGE_BYTES = 4 << 20;

  /// Reads whatever the API server stores, so that one odd object does not fail a whole list.
  static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(Integer.MAX_VALUE)
                      .maxNameLength(Integer.MAX_VALUE)
                      .build())
              .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
              .build());

  /// An answer that a retry will not change, unlike the other failures.
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
      super(message);
    }
  }

  /// Takes the items of a list one by one, so that only a page of them is in memory.
  @FunctionalInterface
  interface Items {
    void add(JsonNode item) throws IOException;
  }

  /// Lists the objects of a kind. It can fail after some of them.
  ///
  /// @param namespace empty for all
  void list(ObjectKind kind, String namespace, String selector, Items items) throws IOException {
    list(kind.path(namespace), "labelSelector=" + encode(selector), kind.missing(), items);
  }

  /// One object. It needs only the permission to list.
  Optional<JsonNode> find(ObjectKind kind, String namespace, String name) throws IOException {
    var found = new ArrayList<JsonNode>();
    String query = "fieldSelector=" + encode("metadata.name=" + name);
    list(kind.path(namespace), query, kind.missing(), found::add);
    return found.stream().findFirst();
  }

  List<String> namespaces(String selector) throws IOException {
    var names = new ArrayList<String>();
    list(
        "/api/v1/namespaces",
        "labelSelector=" + encode(selector),
        "this is not a Kubernetes API",
        namespace -> names.add(namespace.at("/metadata/name").asText()));
    return names;
  }

  private void list(String path, String query, String missing, Items items) throws IOException {
    String next = "";
    int size = PAGE_SIZE;
    while (true) {
      String request = path + "?limit=" + size + "&" + query + "&continue=" + encode(next);
      Optional<String> page =
          page(request, size == 1 ? Integer.MAX_VALUE : MAX_PAGE_BYTES, missing);
      if (page.isEmpty()) {
        size = 1;
        continue;
      }
      next = ListPage.read(page.get(), items);
      if (next.isEmpty()) {
        return;
      }
      size = page.get().length() < MAX_PAGE_BYTES / 4 ? Math.min(2 * size, PAGE_SIZE) : size;
    }
  }

  /// The text of a page; empty if it is too large.
  private Optional<String> page(String request, int maxBytes, String missing) throws IOException {
    var body = new ByteArrayOutputStream();
    var sink =
        new OutputStream() {
          @Override
          public void write(int data) {
            write(new byte[] {(byte) data}, 0, 1);
          }

          @Override
          public void write(byte[] data, int offset, int length) {
            if (body.size() <= maxBytes) {
              body.write(data, offset, length);
            }
          }
        };
    ApiServer.Response response = send(() -> server.follow(request, Duration.ZERO, sink));
    if (response.status() == 404) {
      throw new RefusedException(missing + " (status 404)");
    }
    if (response.status() != 200) {
      throw failure(response);
    }
    return body.size() > maxBytes
        ? Optional.empty()
        : Optional.of(body.toString(StandardCharsets.UTF_8));
  }

  /// An object or a list; empty if it does not exist.
  Optional<JsonNode> get(String path) throws IOException {
    ApiServer.Response response = send(() -> server.get(path));
    if (response.status() == 404) {
      return Optional.empty();
    }
    if (response.status() != 200) {
      throw failure(response);
    }
    try {
      return Optional.of(JSON.readTree(response.body()));
    } catch (JacksonException _) {
      // The parser's message can quote a Secret.
      throw new IOException("the response is not JSON");
    }
  }

  /// Creates an object, unless one has its name.
  ///
  /// @return whether it was created
  boolean create(String path, JsonNode object) throws IOException {
    ApiServer.Response response = send(() -> server.postJson(path, object.toString()));
    if (response.status() / 100 != 2 && response.status() != 409) {
      throw failure(response);
    }
    return response.status() != 409;
  }

  private static ApiServer.Response send(Supplier<ApiServer.Response> request) throws IOException {
    try {
      return request.get();
    } catch (CommandException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static IOException failure(ApiServer.Response response) {
    String message = "status " + response.status() + ": " + reason(response.body().strip());
    return List.of(400, 403, 422).contains(response.status())
        ? new RefusedException(message)
        : new IOException(message);
  }

  private static String reason(String body) {
    try {
      return JSON.readTree(body).path("message").asText(body);
    } catch (JacksonException _) {
      return body;
    }
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
