package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.openapi.ExampleMember.ADMIN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.server.fixture.Scripts;

/// Compares the OpenAPI description with a member's responses.
@Tag("long")
class OpenApiTest {
  private static final ApiDescription API = ApiDescription.load();
  private static final JsonSchemaFactory SCHEMAS =
      JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012);
  private static final ExampleMember member = new ExampleMember();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    member.start(folder);
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  static List<Operation> operations() {
    return API.operations();
  }

  @ParameterizedTest
  @MethodSource("operations")
  void theExampleGetsTheDescribedResponseWithTheDescribedRole(Operation operation)
      throws Exception {
    if (operation.body().has("example")) {
      validate(
          operation + " example", operation.body().path("schema"), operation.body().get("example"));
    }
    if (operation.path().endsWith("/config/on-call")) {
      // An earlier example has deleted the receivers that it needs.
      member.upload();
    }
    // A zero byte is an empty message in Snappy's format.
    String body = operation.path().matches("/api/v1/(read|write)") ? "\0" : operation.exampleBody();
    var response =
        member.send(
            token(operation.role()),
            operation.method(),
            exampleUrl(operation),
            operation.bodyType(),
            body);

    int first = Integer.parseInt(operation.node().path("responses").fieldNames().next());
    assertThat(response.statusCode())
        .as(
            "%s: fix its examples, x-role or x-example-status in %s. Body: %.300s",
            operation, DeclaredRoutesTest.SOURCES, response.body())
        .isEqualTo(operation.node().path("x-example-status").asInt(first));
    check(operation, response);
  }

  @ParameterizedTest
  @MethodSource("operations")
  void aLowerRoleIsRejected(Operation operation) throws Exception {
    List<String> lacking =
        switch (operation.role()) {
          case "none" -> List.of();
          case "sender" -> List.of("none", "viewer");
          case "viewer" -> List.of("none", "sender");
          case "editor" -> List.of("none", "sender", "viewer");
          default -> List.of("none", "sender", "viewer", "editor");
        };
    for (String role : lacking) {
      var response =
          member.send(
              token(role), operation.method(), withUnknownIds(operation), operation.bodyType(), "");
      assertThat(response.statusCode())
          .as("x-role of %s", operation)
          .isEqualTo(role.equals("none") ? 401 : 403);
      check(operation, response);
    }
  }

  @Test
  void errorsForMissingInputAndUnknownObjectsAreDescribed() throws Exception {
    for (Operation operation : operations()) {
      if (operation.node().findValuesAsText("required").contains("true")) {
        check(
            operation,
            member.send(
                ADMIN, operation.method(), withUnknownIds(operation), operation.bodyType(), ""));
      }
    }
  }

  @Test
  void theMemberServesTheDescriptionAndItsPage() throws Exception {
    JsonNode served = member.get("/api/openapi.json");

    assertThat(served.get("paths")).isEqualTo(API.document().get("paths"));
    assertThat(served.findValuesAsText("$ref"))
        .allMatch(ref -> served.at(ref.substring(1)).isObject());
    assertThat(member.send(ADMIN, "GET", "/api/docs", "", "").body())
        .contains(operations().stream().map(Operation::id).toList())
        .contains("silenceID: string");
  }

  @Test
  void aReplayWithoutAReportGetsTheDescribedResponse() throws Exception {
    String body = "{\"from\": \"%s\"}".formatted(Instant.now().minus(Duration.ofDays(30)));
    String replay =
        "/api/tocsin/v1/replay/"
            + member.post("/api/tocsin/v1/replay", body).required("id").asText();
    member.send(ADMIN, "DELETE", replay, "", "");

    var response = member.send(ADMIN, "GET", replay + "/report.html", "", "");

    assertThat(response.statusCode()).isEqualTo(409);
    check(
        operations().stream()
            .filter(each -> each.path().equals("/api/tocsin/v1/replay/{id}/report.html"))
            .findFirst()
            .orElseThrow(),
        response);
  }

  @Test
  void aGeneratedClientCreatesReadsAndExpiresASilence(@TempDir Path folder) throws Exception {
    Scripts.run(
        folder,
        Map.of("TOCSIN_TOKEN", "editor-0123456789"),
        "api-client",
        member.address().toString());
  }

  @Test
  void theProbePortNeedsNoCredentials() throws Exception {
    assertThat(member.probe("/-/ready").statusCode()).isEqualTo(200);
  }

  @Test
  void silencesAndAcknowledgementsRecordTheAuthenticatedUser() throws Exception {
    String id = member.valueOf("/silences/{id}", "id");
    assertThat(authors(id)).containsExactly("admin", "");

    member.send(
        token("editor"), "POST", "/silences/" + id + "/extend", ExampleMember.FORM, "by=1h");
    assertThat(authors(id)).containsExactly("admin", "editor");
    assertThat(member.send(ADMIN, "GET", "/silences/" + id, "", "").body())
        .contains("saved by editor");

    var edited =
        member.send(
            token("editor"),
            "POST",
            "/silences/" + id + "/edit",
            ExampleMember.FORM,
            "filter=a%3Db&comment=c&createdBy=other");
    assertThat(
            authors(edited.headers().firstValue("Location").orElseThrow().replaceFirst(".*/", "")))
        .containsExactly("admin", "editor");

    JsonNode acknowledged =
        member.post(
            "/api/tocsin/v1/acks",
            "{\"matchers\": [\"alertname=DiskFull\"], \"createdBy\": \"other\"}");
    assertThat(acknowledged.at("/0/createdBy").asText()).isEqualTo("admin");
  }

  @Test
  void aClientWithAPasswordKeepsItsCreatedBy() throws Exception {
    String basic = "Basic " + Base64.getEncoder().encodeToString("shared:password".getBytes(UTF_8));
    var created =
        member.send(basic, "POST", "/api/v2/silences", ExampleMember.JSON, ExampleMember.SILENCE);

    assertThat(authors(ExampleMember.json(created).path("silenceID").asText()))
        .containsExactly("other", "shared");
  }

  @Test
  void expiringASilenceRecordsTheUser() throws Exception {
    var created =
        member.send(
            token("admin"), "POST", "/api/v2/silences", ExampleMember.JSON, ExampleMember.SILENCE);
    String silence = "/api/v2/silence/" + ExampleMember.json(created).path("silenceID").asText();

    member.send(token("editor"), "DELETE", silence, ExampleMember.JSON, "");

    assertThat(member.get(silence).at("/annotations/expired_by").asText()).isEqualTo("editor");
  }

  private static List<String> authors(String id) throws Exception {
    JsonNode silence = member.get("/api/v2/silence/" + id);
    return List.of(
        silence.path("createdBy").asText(), silence.at("/annotations/authenticated_user").asText());
  }

  private static String token(String role) {
    return "Bearer " + role + "-0123456789";
  }

  private static String withUnknownIds(Operation operation) {
    return operation.path().replaceAll("\\{\\w+}", "00000000-0000-0000-0000-000000000000");
  }

  private static String exampleUrl(Operation operation) throws Exception {
    String url = operation.path() + "?" + operation.exampleQuery();
    for (JsonNode parameter : operation.node().path("parameters")) {
      if (parameter.path("required").asBoolean() && !parameter.has("example")) {
        String name = parameter.path("name").asText();
        String value = member.valueOf(operation.path(), name);
        url =
            operation.pathParameters().contains(name)
                ? url.replace("{" + name + "}", value)
                : url + "&" + name + "=" + value;
      }
    }
    return url;
  }

  private static void check(Operation operation, HttpResponse<String> response) throws IOException {
    JsonNode responses = operation.node().path("responses");
    String status = String.valueOf(response.statusCode());
    String what = operation + " response " + status;
    JsonNode described =
        API.resolve(
            responses.path(
                responses.has(status) || response.statusCode() < 400 ? status : "default"));
    assertThat(described.isObject())
        .as("Describe %s in %s", what, DeclaredRoutesTest.SOURCES)
        .isTrue();
    if (response.body().isEmpty()) {
      return;
    }
    String type = response.headers().firstValue("Content-Type").orElseThrow().split(";", 2)[0];
    assertThat(described.path("content").has(type))
        .as("Add %s to the content of %s", type, what)
        .isTrue();
    if (type.equals(ExampleMember.JSON)) {
      validate(
          what,
          described.get("content").get(type).required("schema"),
          ExampleMember.json(response));
    }
  }

  /// Also rejects fields that are not described. The published schemas allow them, so that clients
  /// keep working when fields are added.
  private static void validate(String what, JsonNode schema, JsonNode value) {
    ObjectNode strict = schema.deepCopy();
    strict
        .putObject("components")
        .set("schemas", API.document().at("/components/schemas").deepCopy());
    forbidOtherFields(strict);
    assertThat(SCHEMAS.getSchema(strict).validate(value))
        .as("Update the schema of %s in %s", what, DeclaredRoutesTest.SOURCES)
        .isEmpty();
  }

  private static void forbidOtherFields(JsonNode node) {
    node.forEach(OpenApiTest::forbidOtherFields);
    if (node instanceof ObjectNode object && object.has("properties")) {
      object.putIfAbsent("additionalProperties", object.booleanNode(false));
    }
  }
}
