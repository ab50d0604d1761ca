package tocsin.server.api.configs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.metering.RequestMemory;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.GroupYaml;
import tocsin.server.configs.Tenant;
import tocsin.server.configs.Upload;
import tocsin.server.configs.YamlPrinter;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// Mimir's routes for a tenant's stored rule groups. Path parameters arrive as [PathNames].
@Path(MimirMount.GROUPS)
@Scoped(Scoping.CONFINED)
public final class RuleGroupsResource {
  /// The group's tree, its text as that grows, and the response.
  private static final long LISTED_CHARACTER_BYTES = 8;

  private final ConfigService configs;

  public RuleGroupsResource(ConfigService configs) {
    this.configs = configs;
  }

  /// All groups, by namespace.
  @GET
  public Response all(@Context HttpHeaders headers) {
    return list(headers, _ -> true);
  }

  /// The groups of one namespace.
  @GET
  @Path("{namespace}")
  public Response namespace(
      @PathParam("namespace") String namespace, @Context HttpHeaders headers) {
    return list(headers, PathNames.name(namespace)::equals);
  }

  private Response list(HttpHeaders headers, Predicate<String> wanted) {
    var namespaces = new LinkedHashMap<String, List<Object>>();
    configs
        .groups(Requests.tenant(configs, headers))
        .forEach((key, history) -> {
          Optional<Content> stored = history.content();
          if (stored.isPresent() && wanted.test(key.namespace())) {
            Content content = stored.get();
            RequestMemory.charge(LISTED_CHARACTER_BYTES * content.text().length());
            namespaces
                .computeIfAbsent(key.namespace(), _ -> new ArrayList<>())
                .add(GroupYaml.tree(content.text()));
          }
        });
    return Requests.yaml(YamlPrinter.print(namespaces));
  }

  /// One group.
  @GET
  @Path("{namespace}/{group}")
  public Response group(
      @PathParam("namespace") String namespace,
      @PathParam("group") String group,
      @Context HttpHeaders headers) {
    Content content =
        configs
            .history(key(namespace, group, headers))
            .content()
            .orElseThrow(() -> ConfigException.notFound(ConfigService.NO_GROUP));
    return Requests.yaml(YamlPrinter.print(GroupYaml.tree(content.text())));
  }

  /// Creates the group in the body, or replaces it.
  @POST
  @Path("{namespace}")
  public Response put(
      @PathParam("namespace") String namespace, InputStream body, @Context HttpHeaders headers)
      throws IOException, InterruptedException {
    Tenant tenant = Requests.tenant(configs, headers);
    String name = PathNames.name(namespace);
    String text = Upload.text(body);
    configs.upload(tenant, name, text, Requests.edit());
    return accepted(configs.warning(tenant, name, text));
  }

  /// Deletes one group.
  @DELETE
  @Path("{namespace}/{group}")
  public Response delete(
      @PathParam("namespace") String namespace,
      @PathParam("group") String group,
      @Context HttpHeaders headers)
      throws InterruptedException {
    configs.delete(key(namespace, group, headers), Requests.edit());
    return accepted(Optional.empty());
  }

  /// Deletes the groups of a namespace.
  @DELETE
  @Path("{namespace}")
  public Response deleteNamespace(
      @PathParam("namespace") String namespace, @Context HttpHeaders headers)
      throws InterruptedException {
    configs.deleteNamespace(
        Requests.tenant(configs, headers), PathNames.name(namespace), Requests.edit().author());
    return accepted(Optional.empty());
  }

  private DocumentKey key(String namespace, String group, HttpHeaders headers) {
    return DocumentKey.group(
        Requests.tenant(configs, headers), PathNames.name(namespace), PathNames.name(group));
  }

  private static Response accepted(Optional<String> warning) {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("status", "success")
            .putNull("data")
            .put("errorType", "")
            .put("error", "");
    warning.ifPresent(text -> body.putArray("warnings").add(text));
    return Response.accepted(body.toString()).type(MediaType.APPLICATION_JSON_TYPE).build();
  }
}
