package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

import tocsin.mesh.MeshView;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.internal.Reachability;
import tocsin.rules.RuleMemberView;
import tocsin.rules.SampleCoverage;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// `GET /api/tocsin/v1/cluster`: each member's clock skew and configuration, and each replicated
/// map's digest and replication lag.
@Path("/api/tocsin/v1/cluster")
@Scoped(Scoping.REFUSED)
public final class ClusterResource {
    private static final JsonFactory JSON = new JsonFactory();

    private final Supplier<MeshView> mesh;
    private final Reachability reachability;
    private final Supplier<String> status;
    private final Supplier<List<RuleMemberView>> configurations;
    private final String version;

    /// Creates the resource.
    ///
    /// @param status `ready`, `settling` or `disabled`
    public ClusterResource(
            Supplier<MeshView> mesh,
            Reachability reachability,
            Supplier<String> status,
            Supplier<List<RuleMemberView>> configurations,
            String version) {
        this.configurations = configurations;
        this.mesh = mesh;
        this.reachability = reachability;
        this.status = status;
        this.version = version;
    }

    /// Returns the current state of the cluster.
    @GET
    public Response cluster() {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            write(json, mesh.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Response.ok(text.toString(), MediaType.APPLICATION_JSON_TYPE).build();
    }

    private void write(JsonGenerator json, MeshView view) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", view.self());
        json.writeStringField("status", status.get());
        json.writeStringField("version", version);
        json.writeArrayFieldStart("members");
        for (MeshView.Member member : view.members()) {
            json.writeStartObject();
            json.writeStringField("name", member.name());
            json.writeStringField("address", member.address());
            json.writeNumberField("clockSkewSeconds", seconds(member.skew()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("unreachable");
        for (UnreachablePeer peer : reachability.unreachable()) {
            write(json, peer);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("configurations");
        for (RuleMemberView member : configurations.get()) {
            write(json, member);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("maps");
        for (MeshView.MapView map : view.maps()) {
            write(json, map);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, UnreachablePeer peer) throws IOException {
        json.writeStartObject();
        if (peer.name().isPresent()) {
            json.writeStringField("name", peer.name().get());
        }
        json.writeStringField("address", peer.address());
        json.writeStringField("reason", peer.cause().code());
        json.writeStringField("message", peer.message());
        json.writeNumberField("durationSeconds", seconds(peer.duration()));
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, RuleMemberView member) throws IOException {
        json.writeStartObject();
        json.writeStringField("member", member.name());
        json.writeStringField("rulesHash", member.rulesHash());
        json.writeStringField("routingHash", member.routingHash());
        json.writeBooleanField("samplesComplete", member.completeSince() == SampleCoverage.ALL);
        json.writeNumberField("ownedGroups", member.ownedGroups());
        json.writeArrayFieldStart("outdatedGroups");
        for (String group : member.outdatedGroups()) {
            json.writeString(group);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, MeshView.MapView map) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", map.name());
        json.writeNumberField("entries", map.entries());
        json.writeStringField("digest", map.digest());
        json.writeBooleanField("durable", map.trouble().isEmpty());
        json.writeStringField("error", map.trouble());
        json.writeStringField("trouble", map.trouble()); // deprecated
        json.writeArrayFieldStart("peers");
        for (MeshView.Peer peer : map.peers()) {
            json.writeStartObject();
            json.writeStringField("name", peer.name());
            json.writeNumberField("lagSeconds", seconds(peer.lag()));
            json.writeNumberField("waiting", peer.waiting());
            json.writeBooleanField("inSync", peer.inStep());
            json.writeBooleanField("inStep", peer.inStep()); // deprecated
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }
}
