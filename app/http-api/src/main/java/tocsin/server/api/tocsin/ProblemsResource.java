package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import tocsin.problem.internal.ListedProblem;
import tocsin.problem.internal.Problem;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;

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

    private static void write(JsonGenerator json, ListedProblem listed) throws IOException {
        Problem problem = listed.problem();
        json.writeStartObject();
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
