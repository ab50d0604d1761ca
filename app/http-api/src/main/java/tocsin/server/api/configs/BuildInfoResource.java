package tocsin.server.api.configs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.ApiJson;
import tocsin.version.Version;

/// The build information by which Grafana learns that rules and routes can be edited.
@Path(MimirMount.BUILD_INFO)
@Scoped(Scoping.SHARED)
public final class BuildInfoResource {
  /// The version and the features, whose values must be strings.
  @GET
  public Response get() {
    ObjectNode body = ApiJson.MAPPER.createObjectNode().put("status", "success");
    body.putObject("data")
        .put("application", "Tocsin")
        .put("version", Version.TOCSIN)
        .put("revision", "")
        .put("branch", "")
        .put("goVersion", "")
        .putObject("features")
        .put("ruler_config_api", "true")
        .put("alertmanager_config_api", "true");
    return JsonAnswer.of(body);
  }
}
