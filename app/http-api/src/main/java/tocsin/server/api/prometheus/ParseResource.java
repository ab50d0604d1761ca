package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Function;
import tocsin.config.web.Role;
import tocsin.promql.ast.Expr;
import tocsin.promql.parse.ParseException;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/parse_query`: the syntax tree for the explain view of the Prometheus UI.
@Path("/api/v1/parse_query")
@Scoped(Scoping.SHARED)
public final class ParseResource {
  private final Function<String, Expr> parser;

  /// Creates the resource.
  ///
  /// @param parser parses an expression, or throws [ParseException]
  public ParseResource(Function<String, Expr> parser) {
    this.parser = parser;
  }

  /// The tree of a query.
  @GET
  public Response get(@Context UriInfo uri) {
    return tree(Parameters.of(uri));
  }

  /// Also accepts form parameters.
  @POST
  @RequiresRole(Role.VIEWER)
  public Response post(@Context UriInfo uri, InputStream form) throws IOException {
    return tree(Parameters.of(uri, form));
  }

  private Response tree(Parameters parameters) {
    try {
      var tree = ExprTree.of(parser.apply(parameters.text("query")));
      return Envelope.data(json -> JsonTree.write(json, tree));
    } catch (ParseException e) {
      throw PromException.parameter("query", String.valueOf(e.getMessage()));
    }
  }
}
