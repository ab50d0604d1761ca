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
import tocsin.promql.ast.Pretty;
import tocsin.promql.parse.ParseException;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/api/v1/format_query`.
@Path("/api/v1")
@Scoped(Scoping.SHARED)
public final class FormatResource {
  private final Function<String, Expr> parser;

  /// Formats the expressions that `parser` reads; it throws [ParseException] for others.
  public FormatResource(Function<String, Expr> parser) {
    this.parser = parser;
  }

  /// Pretty-prints a query.
  @GET
  @Path("format_query")
  public Response format(@Context UriInfo uri) {
    return format(Parameters.of(uri));
  }

  /// Also accepts form parameters.
  @POST
  @RequiresRole(Role.VIEWER)
  @Path("format_query")
  public Response format(@Context UriInfo uri, InputStream form) throws IOException {
    return format(Parameters.of(uri, form));
  }

  private Response format(Parameters parameters) {
    Expr expr;
    try {
      expr = parser.apply(parameters.text("query"));
    } catch (ParseException e) {
      throw PromException.parameter("query", String.valueOf(e.getMessage()));
    }
    String text = Pretty.print(expr);
    return Envelope.data(json -> json.writeString(text));
  }
}
