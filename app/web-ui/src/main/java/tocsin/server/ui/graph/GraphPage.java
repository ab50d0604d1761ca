package tocsin.server.ui.graph;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.config.web.Role;
import tocsin.promql.eval.QueryException;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/graph` and `/query`: the query page. Alert pages and notebooks embed its live part.
@Path("/{page: graph|query}")
@Scoped(Scoping.CONFINED)
public final class GraphPage {
  private final Queries queries;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public GraphPage(Queries queries, Supplier<Instant> clock, Rendering render) {
    this.queries = queries;
    this.clock = clock;
    this.render = render;
  }

  record Model(
      GraphQuery query,
      List<Choice> storages,
      String problem,
      Optional<ResultView.Model> result,
      long millis) {
    boolean severalStorages() {
      return storages.size() > 1;
    }
  }

  /// A link to the graph of an expression.
  public static Link link(String expression, String storage) {
    return Link.to("graph")
        .with("g0.expr", expression)
        .with("g0.tab", "0")
        .with("storage", storage);
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    return submit(uri.getQueryParameters(), uri, headers);
  }

  /// Scripts post the query, which may be too long for a URL.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @RequiresRole(Role.VIEWER)
  public Response submit(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers) {
    GraphQuery query = GraphQuery.of(new Fields(body));
    Instant now = clock.get();
    Optional<ResultView.Model> result = Optional.empty();
    String problem = "";
    try {
      if (!query.expr().isEmpty()) {
        result =
            Optional.of(
                ResultView.run(
                    query,
                    queries.storageFor(RequestScope.current(), query.storage(), query.expr()),
                    now));
      }
    } catch (IllegalArgumentException | QueryException e) {
      problem = String.valueOf(e.getMessage());
    }
    var model =
        new Model(
            query,
            Choice.of(queries.storages(), query.storage()),
            problem,
            result,
            Duration.between(now, clock.get()).toMillis());
    return render.answer(Page.still("graph", "Query", "Query", model), uri, headers);
  }
}
