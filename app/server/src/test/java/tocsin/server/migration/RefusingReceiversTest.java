package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.migration.OnlyListedDifferencesTest.ALERTMANAGERS;
import static tocsin.server.migration.OnlyListedDifferencesTest.STEP;
import static tocsin.server.migration.OnlyListedDifferencesTest.THIRD;
import static tocsin.server.migration.OnlyListedDifferencesTest.at;
import static tocsin.server.migration.OnlyListedDifferencesTest.changedAlerts;
import static tocsin.server.migration.OnlyListedDifferencesTest.post;
import static tocsin.server.migration.OnlyListedDifferencesTest.sleepUntil;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.server.migration.MutingScene.Span;

/// What Alertmanager delivers to a receiver, Tocsin delivers too, and no later, whatever that
/// receiver has refused before.
///
/// A member and both Alertmanagers get the same alerts, in the steps of
/// [OnlyListedDifferencesTest]. Each scene is one group with a webhook of its own. All scenes run
/// once, at the same time, and the tests then read what the webhooks got.
@Tag("peers")
final class RefusingReceiversTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MARKED = "Marked";
  private static final String URGENT = "Urgent";
  private static final String STORM = "Storm";
  private static final int STORM_SIZE = 40;

  /// About a quarter of a storm fits.
  private static final int MAX_BODY_BYTES = 4096;

  private static final int STEPS = 4;
  private static final int NEVER = STEPS;

  /// A busy machine can delay a flush by this much. The next flush is a step away.
  private static final Duration TOLERANCE = THIRD.multipliedBy(2);

  private static final List<Program> alertmanagers = new ArrayList<>();
  private static final Program tocsin = new Program("tocsin");
  private static volatile Instant start = Instant.EPOCH;

  private enum Refusal {
    /// 400 for a body that names the marked alert.
    CONTENT,
    /// 400 only while the marked alert fires, as when a template lists only the firing alerts.
    FIRING_CONTENT,
    /// 413 for a large body.
    SIZE;

    int status(String body, List<String> alerts) {
      return switch (this) {
        case CONTENT -> body.contains(MARKED) ? 400 : 200;
        case FIRING_CONTENT ->
            alerts.stream().anyMatch(each -> each.matches(MARKED + "@. firing")) ? 400 : 200;
        case SIZE -> body.length() > MAX_BODY_BYTES ? 413 : 200;
      };
    }
  }

  private enum Resolutions {
    SENT,
    NOT_SENT
  }

  /// An alert that fires from one step to another. The name `Storm` stands for many alerts.
  private record Fires(String name, int from, int to) {
    Stream<String> names() {
      return name.equals(STORM)
          ? IntStream.range(0, STORM_SIZE).mapToObj(i -> STORM + i)
          : Stream.of(name);
    }
  }

  private enum Story {
    NEXT_ALERT_LATER(new Fires(MARKED, 0, 1), new Fires("Next", 2, NEVER)),
    NEXT_ALERT_AT_ONCE(new Fires(MARKED, 0, 1), new Fires("Next", 1, NEVER)),
    /// Without resolutions, only the second incident shows that the first one has ended.
    BOTH_END(new Fires("First", 0, 2), new Fires(MARKED, 1, 2), new Fires("First", 3, NEVER)),
    LATER_THAN_A_STORM(new Fires(STORM, 0, 1), new Fires("Next", 2, NEVER)),
    AS_A_STORM_ENDS(new Fires(STORM, 0, 1), new Fires("Next", 1, NEVER)),
    URGENT_JOINS(new Fires(MARKED, 0, NEVER), new Fires(URGENT, 1, NEVER)),
    STORM_LASTS(new Fires(STORM, 0, NEVER));

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    final List<Fires> alerts;

    Story(Fires... alerts) {
      this.alerts = List.of(alerts);
    }
  }

  /// Each scene ends with what Alertmanager delivers, as `STEP: ALERT@START STATUS`.
  ///
  /// Alertmanager keeps a resolved alert in its group until a flush succeeds. With `send_resolved`,
  /// a refused resolution therefore blocks the group.
  enum Scene {
    LATER(Story.NEXT_ALERT_LATER, Refusal.CONTENT, Resolutions.SENT, "2: Next@2 firing"),
    LATER_UNRESOLVED(
        Story.NEXT_ALERT_LATER, Refusal.CONTENT, Resolutions.NOT_SENT, "2: Next@2 firing"),
    AT_ONCE_UNRESOLVED(
        Story.NEXT_ALERT_AT_ONCE, Refusal.CONTENT, Resolutions.NOT_SENT, "1: Next@1 firing"),
    BOTH_END(Story.BOTH_END, Refusal.CONTENT, Resolutions.SENT, "0: First@0 firing"),
    BOTH_END_UNRESOLVED(
        Story.BOTH_END,
        Refusal.CONTENT,
        Resolutions.NOT_SENT,
        "0: First@0 firing",
        "3: First@3 firing"),
    BOTH_END_ACCEPTED(
        Story.BOTH_END,
        Refusal.FIRING_CONTENT,
        Resolutions.SENT,
        "0: First@0 firing",
        "2: First@0 resolved",
        "2: Marked@1 resolved",
        "3: First@3 firing"),
    AFTER_STORM(Story.LATER_THAN_A_STORM, Refusal.SIZE, Resolutions.SENT, "2: Next@2 firing"),
    AFTER_STORM_UNRESOLVED(
        Story.LATER_THAN_A_STORM, Refusal.SIZE, Resolutions.NOT_SENT, "2: Next@2 firing"),
    STORM_ENDS_UNRESOLVED(
        Story.AS_A_STORM_ENDS, Refusal.SIZE, Resolutions.NOT_SENT, "1: Next@1 firing"),
    URGENT_JOINS(Story.URGENT_JOINS, Refusal.CONTENT, Resolutions.SENT),
    STORM_LASTS(Story.STORM_LASTS, Refusal.SIZE, Resolutions.SENT);

    private final Story story;
    private final Refusal refusal;
    private final Resolutions resolutions;

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    private final List<String> ofAlertmanager;

    Scene(Story story, Refusal refusal, Resolutions resolutions, String... ofAlertmanager) {
      this.story = story;
      this.refusal = refusal;
      this.resolutions = resolutions;
      this.ofAlertmanager = List.of(ofAlertmanager);
    }

    private Stream<Span> spans() {
      return story.alerts.stream()
          .flatMap(
              alert -> alert.names().map(name -> new Span(labels(name), alert.from(), alert.to())));
    }

    private Map<String, String> labels(String alertName) {
      String severity = alertName.equals(URGENT) ? "critical" : "warning";
      return Map.of("scene", name(), "alertname", alertName, "severity", severity);
    }
  }

  /// One alert of a request.
  ///
  /// @param alert as `ALERT@START STATUS`, where `START` is the step in which it began to fire
  /// @param time counts from the first step
  private record Sent(Scene scene, String alert, Duration time, boolean isAccepted) {}

  /// A program, with all that it has sent to its webhooks.
  private record Program(String name, List<Sent> sent) {
    Program(String name) {
      this(name, new CopyOnWriteArrayList<>());
    }

    List<Sent> delivered(Scene scene) {
      return sent.stream().filter(each -> each.scene() == scene && each.isAccepted()).toList();
    }

    void receive(Scene scene, HttpExchange exchange) throws IOException {
      Duration time = Duration.between(start, Instant.now());
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      // Tocsin's own alarms belong to no scene.
      List<String> alerts =
          JSON.readTree(body)
              .path("alerts")
              .valueStream()
              .filter(alert -> alert.path("labels").has("scene"))
              .map(Program::describe)
              .toList();
      int status = scene.refusal.status(body, alerts);
      alerts.forEach(alert -> sent.add(new Sent(scene, alert, time, status == 200)));
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    }

    private static String describe(JsonNode alert) {
      Instant startsAt = Instant.parse(alert.path("startsAt").asText());
      return "%s@%d %s"
          .formatted(
              alert.at("/labels/alertname").asText(),
              Duration.between(start, startsAt).dividedBy(STEP),
              alert.path("status").asText());
    }
  }

  @BeforeAll
  static void runAllScenes(@TempDir Path root) throws Exception {
    var webhooks = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhooks.start();
    var sites = new ArrayList<Installation>();
    try {
      var endpoints = new ArrayList<Endpoint>();
      sites.add(install(root, tocsin, webhooks));
      endpoints.add(sites.getLast().tocsin("data"));
      for (String name : ALERTMANAGERS) {
        alertmanagers.add(new Program(name));
        sites.add(install(root, alertmanagers.getLast(), webhooks));
        endpoints.add(sites.getLast().alertmanager(name, "data"));
      }

      start = Instant.now().plus(THIRD).truncatedTo(ChronoUnit.SECONDS);
      List<Span> spans = Stream.of(Scene.values()).flatMap(Scene::spans).toList();
      for (int step = 0; step < STEPS; step++) {
        String alerts = changedAlerts(spans, step, start);
        post(at(start, step), "/api/v2/alerts", alerts, endpoints.toArray(Endpoint[]::new));
      }
      sleepUntil(at(start, STEPS));
    } finally {
      sites.forEach(Installation::close);
      webhooks.stop(0);
    }
  }

  private static Installation install(Path root, Program program, HttpServer webhooks)
      throws IOException {
    Path folder = Files.createTempDirectory(root, "site");
    String common =
        """
        {"route": {"receiver": "nobody", "group_by": ["scene"],
                   "group_wait": "%ds", "group_interval": "%ds"},
         "receivers": [{"name": "nobody"}]}
        """
            .formatted(THIRD.toSeconds(), STEP.toSeconds());
    var all = (ObjectNode) JSON.readTree(common);
    for (Scene scene : Scene.values()) {
      String path = "/" + folder.getFileName() + "/" + scene + "/";
      webhooks.createContext(path, exchange -> program.receive(scene, exchange));
      ObjectNode route = all.withArray("/route/routes").addObject().put("receiver", scene.name());
      route.withArray("matchers").add("scene=" + scene);
      ObjectNode receiver = all.withArray("receivers").addObject().put("name", scene.name());
      receiver
          .withArray("webhook_configs")
          .addObject()
          .put("url", "http://127.0.0.1:" + webhooks.getAddress().getPort() + path)
          .put("send_resolved", scene.resolutions == Resolutions.SENT);
    }
    var site = new Installation(folder);
    Files.writeString(folder.resolve("alertmanager.yml"), all.toPrettyString());
    return site;
  }

  /// Without this, the comparison could pass because nothing was refused, or nothing delivered.
  @ParameterizedTest
  @EnumSource
  void alertmanagerIsRefusedAndDeliversWhatTheSceneSays(Scene scene) {
    for (Program alertmanager : alertmanagers) {
      assertThat(alertmanager.sent())
          .as("a refused request of " + alertmanager.name())
          .anyMatch(each -> each.scene() == scene && !each.isAccepted());
      assertThat(alertmanager.delivered(scene))
          .as(alertmanager.name())
          .map(each -> each.time().dividedBy(STEP) + ": " + each.alert())
          .containsExactlyInAnyOrderElementsOf(scene.ofAlertmanager);
    }
  }

  @ParameterizedTest
  @EnumSource
  void whatAlertmanagerDeliversTocsinDeliversNoLater(Scene scene) {
    for (Program alertmanager : alertmanagers) {
      for (Sent theirs : alertmanager.delivered(scene)) {
        Duration latest = theirs.time().plus(TOLERANCE);
        assertThat(tocsin.delivered(scene))
            .as("%s delivered %s", alertmanager.name(), theirs)
            .anyMatch(
                ours -> ours.alert().equals(theirs.alert()) && ours.time().compareTo(latest) < 0);
      }
    }
  }

  @Test
  void aDeliveredAlertGetsItsResolutionThoughARefusedAlertEndsWithIt() {
    assertThat(tocsin.delivered(Scene.BOTH_END)).map(Sent::alert).contains("First@0 resolved");
  }

  @Test
  void anUrgentAlertIsDeliveredOnceWhileARefusedAlertOfItsGroupFires() {
    assertThat(tocsin.delivered(Scene.URGENT_JOINS))
        .map(Sent::alert)
        .containsExactly("Urgent@1 firing");
  }

  @Test
  void aStormThatIsTooLargeIsDeliveredInPartsWithEachAlertOnce() {
    assertThat(tocsin.delivered(Scene.STORM_LASTS))
        .map(Sent::alert)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, STORM_SIZE).mapToObj(i -> STORM + i + "@0 firing").toList());
  }
}
