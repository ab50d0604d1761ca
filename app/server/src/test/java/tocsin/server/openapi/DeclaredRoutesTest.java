package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Compares the OpenAPI description with the routes in the code.
class DeclaredRoutesTest {
  static final String SOURCES = "app/http-api/src/main/resources/tocsin/server/openapi";
  private static final ApiDescription API = ApiDescription.load();

  @Test
  void theDescriptionHasExactlyTheRoutesOfTheCode() {
    Map<String, List<String>> declared = DeclaredRoutes.find();

    assertThat(API.operations())
        .map(Operation::toString)
        .as(
            """
            Describe each route under `paths` in its API's file in %s:

              /api/tocsin/v1/things:
                get:
                  summary: List things
                  responses:
                    "200": {description: OK, content: {application/json: {schema: ...}}}
                    default: {$ref: "#/components/responses/TocsinError"}

            index.yml explains the rest. Then run ApiReferenceTest with -Dtocsin.update=true.
            """,
            SOURCES)
        .containsExactlyInAnyOrderElementsOf(declared.keySet());
    assertThat(API.operations()).map(Operation::id).doesNotHaveDuplicates();
    for (Operation operation : API.operations()) {
      assertThat(operation.node().path("parameters").findValuesAsText("name"))
          .as("`parameters` of %s in %s", operation, SOURCES)
          .containsAll(declared.get(operation.toString()));
    }
  }

  @Test
  void everyRouteDeclaresHowItTreatsScopes() {
    assertThat(Maps.filterValues(DeclaredRoutes.scoping(), Optional::isEmpty).keySet())
        .as("Annotate these routes with @Scoped")
        .isEmpty();
  }
}
