package tocsin.server.api.configs;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.config.web.Role;
import tocsin.server.configs.Change;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.Differences;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.DiffResponse;
import tocsin.server.responses.IdResponse;
import tocsin.server.responses.VersionsResponse;

/// The versions of stored documents, their differences and rollback. Those of an Alertmanager or
/// on-call configuration have secrets, so they need the role that may write it.
@Path("/api/tocsin/v1/config")
@Scoped(Scoping.CONFINED)
public final class VersionsResource {
  private final ConfigService configs;

  public VersionsResource(ConfigService configs) {
    this.configs = configs;
  }

  /// The versions of a rule group, newest first.
  @GET
  @Path("rules/versions")
  public Response groupVersions(@Context UriInfo uri, @Context HttpHeaders headers) {
    return versions(group(uri, headers));
  }

  /// The difference between two versions of a rule group.
  @GET
  @Path("rules/diff")
  public Response groupDiff(@Context UriInfo uri, @Context HttpHeaders headers) {
    return diff(group(uri, headers), uri);
  }

  /// Restores a version of a rule group.
  @POST
  @Path("rules/rollback")
  public Response groupRollback(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return rollBack(group(uri, headers), uri);
  }

  /// The versions of the Alertmanager configuration, newest first.
  @GET
  @Path("alertmanager/versions")
  @RequiresRole(Role.ADMIN)
  public Response alertmanagerVersions(@Context HttpHeaders headers) {
    return versions(alertmanager(headers));
  }

  /// The difference between two versions of the Alertmanager configuration.
  @GET
  @Path("alertmanager/diff")
  @RequiresRole(Role.ADMIN)
  public Response alertmanagerDiff(@Context UriInfo uri, @Context HttpHeaders headers) {
    return diff(alertmanager(headers), uri);
  }

  /// Restores a version of the Alertmanager configuration.
  @POST
  @Path("alertmanager/rollback")
  @RequiresRole(Role.ADMIN)
  public Response alertmanagerRollback(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return rollBack(alertmanager(headers), uri);
  }

  /// The versions of the on-call configuration, newest first.
  @GET
  @Path("on-call/versions")
  @RequiresRole(Role.ADMIN)
  public Response onCallVersions(@Context HttpHeaders headers) {
    return versions(onCall(headers));
  }

  /// The difference between two versions of the on-call configuration.
  @GET
  @Path("on-call/diff")
  @RequiresRole(Role.ADMIN)
  public Response onCallDiff(@Context UriInfo uri, @Context HttpHeaders headers) {
    return diff(onCall(headers), uri);
  }

  /// Restores a version of the on-call configuration.
  @POST
  @Path("on-call/rollback")
  @RequiresRole(Role.ADMIN)
  public Response onCallRollback(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return rollBack(onCall(headers), uri);
  }

  private DocumentKey onCall(HttpHeaders headers) {
    return DocumentKey.onCall(Requests.tenant(configs, headers));
  }

  private DocumentKey group(UriInfo uri, HttpHeaders headers) {
    return DocumentKey.group(
        Requests.tenant(configs, headers), required(uri, "namespace"), required(uri, "group"));
  }

  private DocumentKey alertmanager(HttpHeaders headers) {
    return DocumentKey.alertmanager(Requests.tenant(configs, headers));
  }

  private static Optional<String> parameter(UriInfo uri, String name) {
    return Optional.ofNullable(uri.getQueryParameters().getFirst(name))
        .filter(value -> !value.isEmpty());
  }

  private static String required(UriInfo uri, String name) {
    return parameter(uri, name)
        .orElseThrow(() -> ConfigException.invalid("the parameter " + name + " is required"));
  }

  private History history(DocumentKey key) {
    History history = configs.history(key);
    if (history.versions().isEmpty()) {
      throw ConfigException.notFound(
          key.isGroup() ? ConfigService.NO_GROUP : "no configuration has been stored");
    }
    return history;
  }

  private Response versions(DocumentKey key) {
    History history = history(key);
    return JsonAnswer.of(
        new VersionsResponse(Lists.transform(history.versions(), each -> version(each, history))));
  }

  private static VersionsResponse.Version version(Change version, History history) {
    Content content = version.content().orElse(Content.of(""));
    return new VersionsResponse.Version(
        version.id(),
        version.author(),
        version.at(),
        version.content().isEmpty(),
        history.isConcurrent(version),
        content.text(),
        new TreeMap<>(content.templates()));
  }

  private Response diff(DocumentKey key, UriInfo uri) {
    History history = history(key);
    Change to = history.find(parameter(uri, "to").orElse(history.version()));
    Optional<Change> from = parameter(uri, "from").map(history::find).or(() -> history.before(to));
    List<String> lines =
        Differences.of(key.toString(), from.flatMap(Change::content), to.content());
    return JsonAnswer.of(
        new DiffResponse(
            from.map(Change::id).orElse(""),
            to.id(),
            lines.stream().map(line -> line + "\n").collect(Collectors.joining())));
  }

  private Response rollBack(DocumentKey key, UriInfo uri) throws InterruptedException {
    var edit = Requests.edit().basedOn(parameter(uri, "base"));
    Change written = configs.rollBack(key, required(uri, "version"), edit);
    return JsonAnswer.of(new IdResponse(written.id()));
  }
}
