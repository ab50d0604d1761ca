package tocsin.server.api.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.server.openapi.ApiDescription;
import tocsin.server.openapi.Operation;
import tocsin.server.responses.AckResponse;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ClusterResponse;
import tocsin.server.responses.CountResponse;
import tocsin.server.responses.DiffResponse;
import tocsin.server.responses.ErrorResponse;
import tocsin.server.responses.EvaluationsResponse;
import tocsin.server.responses.EventPageResponse;
import tocsin.server.responses.EventResponse;
import tocsin.server.responses.ExplainResponse;
import tocsin.server.responses.HeartbeatResponse;
import tocsin.server.responses.IdResponse;
import tocsin.server.responses.InboxResponse;
import tocsin.server.responses.IntegrationResponse;
import tocsin.server.responses.NameResponse;
import tocsin.server.responses.NoiseResponse;
import tocsin.server.responses.NoteResponse;
import tocsin.server.responses.OpenGroupResponse;
import tocsin.server.responses.OutboxCountResponse;
import tocsin.server.responses.OutboxEntryResponse;
import tocsin.server.responses.OverrideResponse;
import tocsin.server.responses.PageResponse;
import tocsin.server.responses.ProblemResponse;
import tocsin.server.responses.ReceiverTestResponse;
import tocsin.server.responses.RecurringSilenceResponse;
import tocsin.server.responses.ReplayListResponse;
import tocsin.server.responses.ReplayResponse;
import tocsin.server.responses.RuleFindingsResponse;
import tocsin.server.responses.ScheduleResponse;
import tocsin.server.responses.ShadowResponse;
import tocsin.server.responses.ShadowRulesResponse;
import tocsin.server.responses.ShiftChangesResponse;
import tocsin.server.responses.ShiftResponse;
import tocsin.server.responses.SilencePolicyResponse;
import tocsin.server.responses.SourcesResponse;
import tocsin.server.responses.StepsResponse;
import tocsin.server.responses.TemplateDataResponse;
import tocsin.server.responses.TimelineResponse;
import tocsin.server.responses.VersionsResponse;

/// Compares the OpenAPI description with the records that the server writes.
class ResponseSchemasTest {
  private static final String BASE = "/api/tocsin/v1/";
  private static final ApiDescription API = ApiDescription.load();

  private final List<String> differences = new ArrayList<>();

  @Test
  void everyJsonResponseIsDescribedAsItsRecord() {
    int compared = 0;
    for (Operation operation : API.operations()) {
      if (!operation.path().startsWith(BASE)) {
        continue;
      }
      for (var response : operation.node().path("responses").properties()) {
        JsonNode schema = API.resolve(response.getValue()).at("/content/application~1json/schema");
        // All APIs share the description of 403, and each has its own format.
        if (!schema.isMissingNode() && !response.getKey().equals("403")) {
          String route = operation.method() + " " + operation.path().substring(BASE.length());
          compare(route + " " + response.getKey(), schema, response.getKey());
          compared++;
        }
      }
    }

    assertThat(compared).isGreaterThan(100);
    assertThat(differences).as("differences between tocsin.yml and the records").isEmpty();
  }

  private void compare(String route, JsonNode schema, String status) {
    JsonNode choices =
        API.resolve(schema).path("anyOf").isEmpty()
            ? API.resolve(schema).path("oneOf")
            : API.resolve(schema).path("anyOf");
    List<JsonNode> schemas = choices.isEmpty() ? List.of(schema) : choices.valueStream().toList();
    List<Class<?>> types = types(route, status);
    assertThat(schemas).as(route).hasSameSizeAs(types);
    for (int i = 0; i < types.size(); i++) {
      compare(route, schemas.get(i), ApiJson.MAPPER.constructType(types.get(i)));
    }
  }

  /// What a route returns, in the order of the description's alternatives.
  private static List<Class<?>> types(String route, String status) {
    return switch (route) {
      case "GET explain 200" -> List.of(ExplainResponse.class, ExplainResponse.OneAlert.class);
      case "GET explain 404" -> List.of(ExplainResponse.NotFound.class);
      case "GET replay/{id}/report.html 409",
          "GET replay/{id}/report.md 409",
          "GET replay/{id}/report.txt 409" ->
          List.of(ReplayResponse.class);
      default ->
          List.of(
              status.startsWith("2")
                  ? success(route.replaceAll("^(\\S+ )config/[^/]+/| \\d+$", "$1"))
                  : ErrorResponse.class);
    };
  }

  private static Class<?> success(String route) {
    return switch (route) {
      case "GET acks", "POST acks", "DELETE acks/{fingerprint}" -> AckResponse[].class;
      case "GET recurring-silences" -> RecurringSilenceResponse[].class;
      case "POST recurring-silences",
          "DELETE recurring-silences/{name}",
          "GET heartbeats/{name}/ping",
          "POST heartbeats/{name}/ping",
          "PUT heartbeats/{name}/ping",
          "PATCH heartbeats/{name}/ping",
          "POST heartbeats/{name}/fail",
          "POST events",
          "POST events/{fingerprint}/resolve" ->
          NameResponse.class;
      case "GET problems" -> ProblemResponse[].class;
      case "POST problems/{id}/retire" -> ProblemResponse.class;
      case "GET sources" -> SourcesResponse.class;
      case "GET heartbeats" -> HeartbeatResponse[].class;
      case "GET schedules" -> ScheduleResponse[].class;
      case "GET schedules/{name}/shifts" -> ShiftResponse[].class;
      case "GET schedules/{name}/overrides" -> OverrideResponse[].class;
      case "POST schedules/{name}/overrides" -> ShiftChangesResponse.class;
      case "POST schedules/away" -> ShiftChangesResponse[].class;
      case "DELETE schedules/{name}/overrides/{id}", "POST rollback" -> IdResponse.class;
      case "GET silence-policy" -> SilencePolicyResponse.class;
      case "GET versions" -> VersionsResponse.class;
      case "GET diff" -> DiffResponse.class;
      case "GET cluster" -> ClusterResponse.class;
      case "GET history" -> EventResponse[].class;
      case "GET history/events", "GET history/export" -> EventPageResponse.class;
      case "GET history/alerts" -> String[].class;
      case "GET history/timeline" -> TimelineResponse.class;
      case "GET notes" -> NoteResponse[].class;
      case "POST notes" -> NoteResponse.class;
      case "GET pages" -> PageResponse[].class;
      case "POST pages" -> PageResponse.class;
      case "GET schedules/{name}/open" -> OpenGroupResponse[].class;
      case "GET noise" -> NoiseResponse.class;
      case "GET inbox" -> InboxResponse[].class;
      case "POST events/resolve" -> CountResponse.class;
      case "GET outbox" -> OutboxEntryResponse[].class;
      case "GET outbox/{id}" -> OutboxEntryResponse.class;
      case "DELETE outbox", "POST outbox/retry", "DELETE outbox/{id}", "POST outbox/{id}/retry" ->
          OutboxCountResponse.class;
      case "GET receivers" -> IntegrationResponse[].class;
      case "GET receivers/steps" -> StepsResponse[].class;
      case "POST receivers/test", "POST receivers/{name}/test" -> ReceiverTestResponse[].class;
      case "GET template/data" -> TemplateDataResponse.class;
      case "GET rules/evaluations" -> EvaluationsResponse.class;
      case "GET rules/report" -> RuleFindingsResponse.class;
      case "GET replay" -> ReplayListResponse.class;
      case "POST replay", "GET replay/{id}", "DELETE replay/{id}" -> ReplayResponse.class;
      case "GET shadow" -> ShadowResponse.class;
      case "GET shadow/rules" -> ShadowRulesResponse.class;
      default -> throw new AssertionError("add the record of " + route + " to this test");
    };
  }

  private void compare(String where, JsonNode reference, JavaType type) {
    JsonNode schema = API.resolve(reference);
    if (type.hasRawClass(JsonNode.class)) {
      return; // another product's format
    }
    if (type.isReferenceType()) {
      compare(where, schema, type.getReferencedType());
    } else if (!schema.path("type").asText().equals(jsonType(type))) {
      differences.add(where + ": expected the type " + jsonType(type));
    } else if (type.isRecordType()) {
      compareFields(where, schema, type.getRawClass());
    } else if (type.isMapLikeType()) {
      compare(where + ".*", schema.path("additionalProperties"), type.getContentType());
    } else if (jsonType(type).equals("array")) {
      compare(
          where + "[]",
          schema.path("items"),
          type.isArrayType() ? type.getContentType() : type.containedType(0));
    } else if (type.hasRawClass(Instant.class)
        != schema.path("format").asText().equals("date-time")) {
      differences.add(where + ": an Instant, and nothing else, has the format date-time");
    }
  }

  private static String jsonType(JavaType type) {
    return switch (type.getRawClass().getSimpleName()) {
      case "String", "Instant" -> "string";
      case "boolean" -> "boolean";
      case "int", "long", "Integer", "Long" -> "integer";
      case "double", "Double" -> "number";
      case "List", "Iterable" -> "array";
      default -> type.isArrayType() ? "array" : "object";
    };
  }

  private void compareFields(String where, JsonNode schema, Class<?> type) {
    // One schema describes an alert with and without its context.
    Map<String, RecordComponent> fields =
        fields(type == ExplainResponse.Alert.class ? ExplainResponse.OneAlert.class : type);
    schema
        .path("properties")
        .forEachEntry((name, described) -> {
          if (!fields.containsKey(name) && !described.path("writeOnly").asBoolean()) {
            differences.add(where + "." + name + ": is not in " + type.getName());
          }
        });
    List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
    fields.forEach((name, field) -> {
      JavaType fieldType = ApiJson.MAPPER.constructType(field.getGenericType());
      if (!schema.path("properties").has(name)) {
        differences.add(where + "." + name + ": is not described");
      } else if (required.contains(name)
          && (fieldType.isReferenceType()
              || field.getAccessor().isAnnotationPresent(JsonInclude.class))) {
        differences.add(where + "." + name + ": is required, but can be omitted");
      } else {
        compare(where + "." + name, schema.path("properties").path(name), fieldType);
      }
    });
  }

  private static Map<String, RecordComponent> fields(Class<?> type) {
    var fields = new TreeMap<String, RecordComponent>();
    for (RecordComponent each : type.getRecordComponents()) {
      JsonProperty renamed = each.getAccessor().getAnnotation(JsonProperty.class);
      if (each.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        fields.putAll(fields(each.getType()));
      } else {
        fields.put(renamed == null ? each.getName() : renamed.value(), each);
      }
    }
    return fields;
  }
}
