package tocsin.server.api.alertmanager;

import com.fasterxml.jackson.core.JsonGenerator;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.labels.Matcher;
import tocsin.notify.Receiver;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Services;

/// `GET /api/v2/status` and `GET /api/v2/receivers`.
@Path("/api/v2")
@Scoped(Scoping.CONFINED)
public final class StatusResource {
  private final Services services;
  private final Function<String, Matcher> matchers;
  private final String version;
  private final Instant started;

  /// Creates the resource.
  ///
  /// @param version the Alertmanager version to report, which amtool compares with its own
  public StatusResource(Services services, Function<String, Matcher> matchers, String version) {
    this.services = services;
    this.matchers = matchers;
    this.version = version;
    this.started = services.alerts().now();
  }

  /// Returns the cluster status, configuration and version.
  @GET
  @Path("status")
  public Response status() {
    ClusterStatus view = ClusterStatus.of(services.member().mesh());
    String configuration = services.routing().configuration(RequestScope.current());
    return ViewWriter.answer(writer -> {
      JsonGenerator json = writer.json();
      json.writeStartObject();
      json.writeObjectFieldStart("cluster");
      if (!view.name().isEmpty()) {
        json.writeStringField("name", view.name());
      }
      json.writeFieldName("peers");
      writer.list(
          view.peers(),
          peer -> {
            json.writeStartObject();
            json.writeStringField("address", peer.address());
            json.writeStringField("name", peer.name());
            json.writeEndObject();
          });
      json.writeStringField("status", view.status());
      json.writeEndObject();
      json.writeObjectFieldStart("config");
      json.writeStringField("original", configuration);
      json.writeEndObject();
      json.writeStringField("uptime", Timestamps.format(started));
      versionInfo(json);
      json.writeEndObject();
    });
  }

  private void versionInfo(JsonGenerator json) throws java.io.IOException {
    json.writeObjectFieldStart("versionInfo");
    json.writeStringField("branch", "main");
    json.writeStringField("buildDate", "");
    json.writeStringField("buildUser", "tocsin");
    json.writeStringField("goVersion", "java" + System.getProperty("java.version"));
    json.writeStringField("revision", "");
    json.writeStringField("version", version);
    json.writeEndObject();
  }

  /// Lists the receivers, in file order.
  @GET
  @Path("receivers")
  public Response receivers(@Context UriInfo uri) {
    Predicate<Receiver> filter = new Filters(uri.getQueryParameters(), matchers).receivers();
    List<Receiver> receivers =
        services.receivers().list(RequestScope.current()).stream().filter(filter).toList();
    return ViewWriter.answer(writer -> writer.list(receivers, writer::receiver));
  }
}
