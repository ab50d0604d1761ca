package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tocsin.config.web.Role;
import tocsin.server.api.alertmanager.SilencePostHandler;
import tocsin.server.fixture.ServerClasses;
import tocsin.server.http.Roles;

/// Lists the role of every Jersey endpoint that is not a `GET` for viewers. `AlertPostHandlerTest`
/// and `QueryHandlersTest` cover the other endpoints outside Jersey.
class EndpointRolesTest {
  private static final String NEEDED =
      """
      DELETE /api/tocsin/v1/acks/{fingerprint} editor
      DELETE /api/tocsin/v1/config/on-call admin
      DELETE /api/tocsin/v1/outbox editor
      DELETE /api/tocsin/v1/outbox/{id} editor
      DELETE /api/tocsin/v1/recurring-silences/{name} editor
      DELETE /api/tocsin/v1/replay/{id} editor
      DELETE /api/tocsin/v1/schedules/{name: .+}/overrides/{id} editor
      DELETE /api/v2/silence/{id} editor
      DELETE /mimir/api/v1/alerts admin
      DELETE /mimir/prometheus/config/v1/rules/{namespace} editor
      DELETE /mimir/prometheus/config/v1/rules/{namespace}/{group} editor
      GET /api/tocsin/v1/config/alertmanager/diff admin
      GET /api/tocsin/v1/config/alertmanager/versions admin
      GET /api/tocsin/v1/config/on-call admin
      GET /api/tocsin/v1/config/on-call/diff admin
      GET /api/tocsin/v1/config/on-call/versions admin
      GET /api/tocsin/v1/heartbeats/{name: .+}/ping sender
      GET /api/tocsin/v1/template/data editor
      GET /mimir/api/v1/alerts admin
      GET /uploaded-config admin
      GET /v2/heartbeats/{name: .+}/ping sender
      PATCH /api/tocsin/v1/heartbeats/{name: .+}/ping sender
      PATCH /v2/heartbeats/{name: .+}/ping sender
      POST /-/reload admin
      POST /actions/{action: acknowledge|silence} editor
      POST /alerts/{fingerprint}/acknowledgement editor
      POST /alerts/{fingerprint}/acknowledgement/end editor
      POST /alerts/{fingerprint}/resolution editor
      POST /api/tocsin/v1/acks editor
      POST /api/tocsin/v1/backup admin
      POST /api/tocsin/v1/config/alertmanager/rollback admin
      POST /api/tocsin/v1/config/on-call/rollback admin
      POST /api/tocsin/v1/config/rules/rollback editor
      POST /api/tocsin/v1/events viewer
      POST /api/tocsin/v1/events/resolve editor
      POST /api/tocsin/v1/events/{fingerprint}/resolve editor
      POST /api/tocsin/v1/heartbeats/{name: .+}/fail sender
      POST /api/tocsin/v1/heartbeats/{name: .+}/ping sender
      POST /api/tocsin/v1/inbox editor
      POST /api/tocsin/v1/notes editor
      POST /api/tocsin/v1/outbox/retry editor
      POST /api/tocsin/v1/outbox/{id}/retry editor
      POST /api/tocsin/v1/pages editor
      POST /api/tocsin/v1/problems/{id}/retire editor
      POST /api/tocsin/v1/receivers/test editor
      POST /api/tocsin/v1/receivers/{name}/test editor
      POST /api/tocsin/v1/recurring-silences editor
      POST /api/tocsin/v1/replay editor
      POST /api/tocsin/v1/schedules/away editor
      POST /api/tocsin/v1/schedules/{name: .+}/overrides editor
      POST /api/tocsin/v1/shadow/webhook editor
      POST /api/tocsin/v1/slack/actions viewer
      POST /api/tocsin/v1/template/render editor
      POST /api/tocsin/v1/twilio viewer
      POST /api/v1/admin/tsdb/clean_tombstones admin
      POST /api/v1/admin/tsdb/delete_series admin
      POST /api/v1/admin/tsdb/snapshot admin
      POST /api/v1/format_query viewer
      POST /api/v1/labels viewer
      POST /api/v1/otlp/v1/metrics sender
      POST /api/v1/parse_query viewer
      POST /api/v1/query_exemplars viewer
      POST /api/v1/read viewer
      POST /api/v1/series viewer
      POST /api/v1/write sender
      POST /banner editor
      POST /mimir/api/v1/alerts admin
      POST /mimir/prometheus/config/v1/rules/{namespace} editor
      POST /notebooks/text viewer
      POST /notebooks/{id: [0-9a-f-]{36}} editor
      POST /notebooks/{id: [0-9a-f-]{36}}/delete editor
      POST /on-call editor
      POST /receiver editor
      POST /recurring-silences editor
      POST /recurring-silences/{name}/delete editor
      POST /respond editor
      POST /rule-groups/edit editor
      POST /rules/replay editor
      POST /scope viewer
      POST /silences/new editor
      POST /silences/preview viewer
      POST /silences/selection editor
      POST /silences/{id}/edit editor
      POST /silences/{id}/expire editor
      POST /silences/{id}/extend editor
      POST /uploaded-config admin
      POST /v2/change/enqueue viewer
      POST /v2/enqueue viewer
      POST /v2/heartbeats/{name: .+}/ping sender
      POST /{page: graph|query} viewer
      PUT /api/tocsin/v1/config/on-call admin
      PUT /api/tocsin/v1/heartbeats/{name: .+}/ping sender
      PUT /api/v1/admin/tsdb/clean_tombstones admin
      PUT /api/v1/admin/tsdb/delete_series admin
      PUT /api/v1/admin/tsdb/snapshot admin
      PUT /v2/heartbeats/{name: .+}/ping sender
      """;

  @Test
  void everyEndpointHasTheExpectedRole() {
    var found = new TreeSet<String>();
    for (Class<?> type : ServerClasses.ALL) {
      if (type.isAnnotationPresent(Path.class)) {
        for (Method method : type.getDeclaredMethods()) {
          add(found, type.getAnnotation(Path.class).value(), method);
        }
      }
    }
    assertThat(found).containsExactlyElementsOf(NEEDED.lines().toList());
  }

  private static void add(Set<String> found, String base, Method method) {
    for (Annotation annotation : method.getAnnotations()) {
      HttpMethod http = annotation.annotationType().getAnnotation(HttpMethod.class);
      Role needed = Roles.needed(method);
      boolean plain = http != null && http.value().matches("GET|HEAD|OPTIONS");
      if (http != null && !(plain && needed == Role.VIEWER)) {
        Path below = method.getAnnotation(Path.class);
        String path = base + (below == null ? "" : "/" + below.value());
        found.add(http.value() + " " + path + " " + needed.word());
      }
    }
  }

  @Test
  void creatingASilenceNeedsAnEditor() {
    assertThat(new SilencePostHandler(null, _ -> true).route().role()).isEqualTo(Role.EDITOR);
  }
}
