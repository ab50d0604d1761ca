package tocsin.server.ui.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.openapi.ApiDescription;
import tocsin.server.openapi.Operation;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// Lists every route with its parameters, body and responses.
@Path("/api/docs")
@Scoped(Scoping.SHARED)
public final class ApiPage {
  private final Supplier<List<Section>> sections = Suppliers.memoize(ApiPage::loadSections);
  private final Rendering render;

  public ApiPage(Rendering render) {
    this.render = render;
  }

  record Section(String name, String description, List<Route> routes) {}

  /// @param exampleLink empty unless a browser can run the example
  record Route(
      String id,
      String method,
      String path,
      String summary,
      String description,
      String needs,
      String exampleLink,
      List<Detail> details) {}

  /// A parameter, request body or response.
  record Detail(String name, String kind, String description, String code) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    return render.answer(
        Page.still("api", "HTTP API", "", Map.of("sections", sections.get())), uri, headers);
  }

  private static List<Section> loadSections() {
    ApiDescription api = ApiDescription.load();
    var loaded = new ArrayList<Section>();
    for (JsonNode tag : api.document().path("tags")) {
      String name = tag.path("name").asText();
      loaded.add(
          new Section(
              name,
              description(tag),
              api.operations(name).stream().map(each -> route(api, each)).toList()));
    }
    return loaded;
  }

  private static Route route(ApiDescription api, Operation operation) {
    return new Route(
        operation.id(),
        operation.method(),
        operation.path(),
        operation.summary(),
        description(operation.node()),
        operation.role(),
        exampleLink(operation),
        details(api, operation));
  }

  private static String exampleLink(Operation operation) {
    boolean lacksValue =
        operation
            .node()
            .path("parameters")
            .valueStream()
            .anyMatch(each -> each.path("required").asBoolean() && !each.has("example"));
    if (!operation.method().equals("GET")
        || lacksValue
        || operation.node().has("x-example-status")) {
      return "";
    }
    String query = operation.exampleQuery();
    return operation.path().substring(1) + (query.isEmpty() ? "" : "?" + query);
  }

  private static List<Detail> details(ApiDescription api, Operation operation) {
    var outline = new SchemaOutline(api);
    var details = new ArrayList<Detail>();
    for (JsonNode parameter : operation.node().path("parameters")) {
      String kind =
          parameter.path("in").asText()
              + (parameter.path("required").asBoolean() ? ", required: " : ": ")
              + outline.of(parameter.path("schema"));
      details.add(new Detail(parameter.path("name").asText(), kind, description(parameter), ""));
    }
    if (!operation.bodyType().isEmpty()) {
      details.add(
          new Detail(
              "Body",
              operation.bodyType(),
              description(operation.node().path("requestBody")),
              outline.of(operation.body().path("schema"))));
    }
    if (!operation.exampleBody().isEmpty()) {
      details.add(new Detail("Example", "", "", operation.exampleBody()));
    }
    operation
        .node()
        .path("responses")
        .propertyStream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(
            each -> details.add(response(each.getKey(), api.resolve(each.getValue()), outline)));
    return details;
  }

  private static Detail response(String status, JsonNode response, SchemaOutline outline) {
    JsonNode content = response.path("content");
    return new Detail(
        status.equals("default") ? "Other errors" : "Response " + status,
        content.propertyStream().map(Map.Entry::getKey).collect(Collectors.joining(", ")),
        description(response),
        outline.of(content.path("application/json").path("schema")));
  }

  private static String description(JsonNode node) {
    return node.path("description").asText();
  }
}
