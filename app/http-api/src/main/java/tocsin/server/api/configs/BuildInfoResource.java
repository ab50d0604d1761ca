package tocsin.server.api.configs;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.version.Version;

import java.util.List;

/// The build information by which Grafana learns that rules and routes can be edited.
@Path(MimirMount.BUILD_INFO)
@Scoped(Scoping.SHARED)
public final class BuildInfoResource {
    /// The version and the features, whose values must be strings.
    @GET
    public Response get() {
        return JsonAnswer.of(json -> {
            json.writeStartObject();
            json.writeStringField("status", "success");
            json.writeObjectFieldStart("data");
            json.writeStringField("application", "Tocsin");
            json.writeStringField("version", Version.TOCSIN);
            for (String unknown : List.of("revision", "branch", "goVersion")) {
                json.writeStringField(unknown, "");
            }
            json.writeObjectFieldStart("features");
            json.writeStringField("ruler_config_api", "true");
            json.writeStringField("alertmanager_config_api", "true");
            json.writeEndObject();
            json.writeEndObject();
            json.writeEndObject();
        });
    }
}
