package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;

import tocsin.labels.Quoting;
import tocsin.problem.internal.ListedProblem;
import tocsin.problem.internal.Problem;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// `/api/tocsin/v1/problems`: what is wrong now.
@Path("/api/tocsin/v1/problems")
@Scoped(Scoping.CONFINED)
public final class ProblemsResource {
    private final ProblemService problems;

    public ProblemsResource(ProblemService problems) {
        this.problems = problems;
    }

    @GET
    public Response list() {
        List<ListedProblem> all = problems.within(RequestScope.current());
        return JsonAnswer.of(json -> {
            json.writeStartArray();
            for (ListedProblem each : all) {
                write(json, each);
            }
            json.writeEndArray();
        });
    }

    @POST
    @Path("{id}/retire")
    public Response retire(@PathParam("id") String id) throws InterruptedException {
        Optional<ListedProblem> retired =
                problems.retire(RequestScope.current(), id, Caller.current().name());
        if (retired.isEmpty()) {
            throw JsonAnswer.refused(
                    404,
                    "no problem has the ID "
                            + Quoting.quote(id)
                            + "; it may have ended. `tocsin problems` lists the current ones");
        }
        return JsonAnswer.of(json -> write(json, retired.get()));
    }

    private static void write(JsonGenerator json, ListedProblem listed) throws IOException {
        Problem problem = listed.problem();
        json.writeStartObject();
        if (listed.absence().isPresent()) {
            json.writeStringField("id", listed.absence().get().id());
        }
        json.writeStringField("kind", problem.kind().word());
        SourcesResource.write(json, "subject", problem.subject());
        json.writeStringField("since", listed.since().truncatedTo(ChronoUnit.SECONDS).toString());
        if (listed.team().isPresent()) {
            json.writeStringField("team", listed.team().get());
        }
        json.writeStringField("state", problem.state().word());
        json.writeStringField("summary", problem.summary());
        json.writeStringField("advice", problem.advice());
        json.writeStringField("manual", "/" + problem.kind().manualPage());
        json.writeEndObject();
    }
}
