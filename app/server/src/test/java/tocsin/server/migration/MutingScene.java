package tocsin.server.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;

/// One `alertmanager.yml` with random alerts and silences that fit it. Many scenes share a server,
/// so each is confined to the alerts whose label `scene` has its name.
final class MutingScene {
  /// Alerts and silences begin and end at these steps.
  static final int STEPS = 11;

  /// The step in which both programs reload. No alert begins or ends in it.
  static final int RELOAD = 6;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final MatcherParser MATCHERS =
      new MatcherParser(MatcherParser.Mode.FALLBACK, "scene");

  private static final List<String> RULES =
      List.of(
          "{source_matchers: [severity=critical], target_matchers: ['severity=~warning|info']",
          "{source_matchers: [alertname=Maintenance], target_matchers: [alertname!=Maintenance]",
          "{source_matchers: [alertname=PowerLost]",
          "{source_matchers: [alertname=UplinkDown]");

  final String name;
  final List<Span> alerts = new ArrayList<>();

  /// Each has the labels that it matches.
  final List<Span> silences = new ArrayList<>();

  private final ObjectNode file;
  private final SplittableRandom random;

  /// From one step to another. One that ends at [#STEPS] or later outlasts the run.
  record Span(Map<String, String> labels, int from, int to) {}

  private MutingScene(String name, String yaml, SplittableRandom random) {
    this.name = name;
    this.random = random;
    file = JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  /// Gives a file random alerts and silences.
  static MutingScene of(String name, String yaml, SplittableRandom random) {
    var scene = new MutingScene(name, yaml, random);
    for (int i = 0; i < 10; i++) {
      scene.addAlert(i);
    }
    return scene;
  }

  /// A scene without alerts, with one receiver and a group for each `alertname`.
  static MutingScene empty(String name) {
    String yaml =
        """
        route: {receiver: pager, group_by: [alertname]}
        receivers: [{name: pager, webhook_configs: [{}]}]
        """;
    return new MutingScene(name, yaml, new SplittableRandom(0));
  }

  MutingScene inhibitedBy(String alertName) {
    file.withArray("/inhibit_rules")
        .addObject()
        .putArray("source_matchers")
        .add("alertname=" + alertName);
    return this;
  }

  MutingScene openLater() {
    file.withArray("/route/active_time_intervals").add("later");
    return this;
  }

  MutingScene withAlert(String alertName, int from, int to) {
    String number = "n" + alerts.size();
    alerts.add(new Span(Map.of("scene", name, "alertname", alertName, "number", number), from, to));
    return this;
  }

  /// Random routes and inhibitions. The time interval `later` begins during the run.
  static MutingScene random(long seed) {
    var random = new SplittableRandom(seed);
    var rules = new ArrayList<String>();
    for (String rule : RULES) {
      if (random.nextInt(4) > 0) {
        rules.add(rule + ", equal: [site]}");
      }
    }
    String yaml =
        """
        route: {receiver: chat, group_by: %s, routes: %s}
        receivers: [{name: nobody}, {name: chat, webhook_configs: [{}]}, {name: pager, webhook_configs: [{}]}]
        inhibit_rules: %s
        """
            .formatted(pick(random, "[]", "[alertname]", "[site]"), randomRoutes(random), rules);
    return of("seed" + seed, yaml, random);
  }

  /// No two routes with equal matchers and receiver are open at once. They would share a group key,
  /// and a race would decide whether Alertmanager sends each notification once or twice.
  private static List<String> randomRoutes(SplittableRandom random) {
    var routes = new ArrayList<String>();
    var taken = new HashSet<String>();
    for (int i = 0; i < 3; i++) {
      String key =
          "matchers: [%s], receiver: %s"
              .formatted(
                  pick(
                      random,
                      "alertname=Maintenance",
                      "severity=critical",
                      "severity=info",
                      "team=a"),
                  pick(random, "nobody", "chat", "pager"));
      boolean continues = random.nextInt(4) == 0;
      String times = pick(random, "", "", "active", "mute");
      List<String> open =
          times.isEmpty() ? List.of(key + "active", key + "mute") : List.of(key + times);
      if (Collections.disjoint(taken, open)) {
        taken.addAll(open);
        String intervals = times.isEmpty() ? "" : ", " + times + "_time_intervals: [later]";
        routes.add("{%s, continue: %s%s}".formatted(key, continues, intervals));
      }
    }
    return routes;
  }

  private static String pick(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void addAlert(int number) {
    var labels = new HashMap<String, String>();
    labels.put("alertname", pick(random, "DiskFull", "HostDown"));
    labels.put("severity", pick(random, "critical", "critical", "warning", "info"));
    labels.put("site", pick(random, "north", "north", "south"));
    JsonNode route = file.path("route");
    while (!route.path("routes").isEmpty() && random.nextInt(3) > 0) {
      route = route.path("routes").get(random.nextInt(route.path("routes").size()));
      satisfy(route, "", labels);
    }
    JsonNode rules = file.path("inhibit_rules");
    if (!rules.isEmpty() && random.nextBoolean()) {
      satisfy(rules.get(random.nextInt(rules.size())), pick(random, "source_", "target_"), labels);
    }
    labels.putAll(Map.of("scene", name, "number", "n" + number));
    labels.values().removeIf(String::isEmpty);
    int from = number < 8 ? random.nextInt(4) : RELOAD + 1;
    int to = from + random.nextInt(1, STEPS);
    alerts.add(new Span(labels, from, to == RELOAD ? to + 1 : to));
    if (random.nextInt(4) == 0) {
      String by = pick(random, "number", "alertname", "site");
      int begin = random.nextInt(STEPS - 2);
      silences.add(
          new Span(
              Map.of("scene", name, by, labels.get(by)), begin, begin + random.nextInt(1, STEPS)));
    }
  }

  /// @param side the prefix of the keys that hold the matchers
  private static void satisfy(JsonNode owner, String side, Map<String, String> labels) {
    owner.path(side + "match").forEachEntry((key, value) -> labels.put(key, value.asText()));
    for (JsonNode text : owner.path(side + "matchers")) {
      for (Matcher matcher : MATCHERS.list(text.asText())) {
        if (!matcher.onlyValues().isEmpty()) {
          labels.put(matcher.name(), Collections.min(matcher.onlyValues()));
        }
      }
    }
  }

  /// Adds this scene to the file of all scenes. Its routes take the timers of that file's root, and
  /// a receiver with any integration gets one webhook in its place.
  void addTo(ObjectNode all, String webhook) {
    String confined = "scene=\"" + name + "\"";
    ObjectNode root = file.path("route").deepCopy();
    adapt(root);
    root.withArray("matchers").add(confined);
    all.withArray("/route/routes").add(root);
    for (JsonNode receiver : file.path("receivers")) {
      ObjectNode own = all.withArray("receivers").addObject();
      own.put("name", name + "/" + receiver.path("name").asText());
      if (receiver.size() > 1) {
        own.withArray("webhook_configs").addObject().put("url", webhook);
      }
    }
    for (JsonNode rule : file.path("inhibit_rules")) {
      ObjectNode own = rule.deepCopy();
      own.withArray("source_matchers").add(confined);
      own.withArray("target_matchers").add(confined);
      all.withArray("inhibit_rules").add(own);
    }
  }

  /// A file's own time intervals would not change during the run.
  private void adapt(ObjectNode route) {
    route.remove(List.of("group_wait", "group_interval", "repeat_interval"));
    if (route.has("receiver")) {
      route.put("receiver", name + "/" + route.path("receiver").asText());
    }
    for (String key : List.of("active_time_intervals", "mute_time_intervals")) {
      if (route.get(key) instanceof ArrayNode names) {
        names.removeAll().add("later");
      }
    }
    route.path("routes").forEach(child -> adapt((ObjectNode) child));
  }
}
