package tocsin.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Routing trees in the shapes that people write, and random ones.
final class RouteShapes {
  /// A receiver that every configuration has, and no route names.
  static final String LAST_RESORT = "lead";

  private static final Pattern RECEIVER = Pattern.compile("receiver: ([\\w-]+)");
  private static final Pattern FIRST_RECEIVER = Pattern.compile("(?ms)^receivers:.*?^( *)- ");
  private static final String COMMON =
      """
      inhibit_rules:
        - {source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [instance, team]}
      time_intervals:
        - {name: office, time_intervals: [{times: [{start_time: '09:00', end_time: '17:00'}]}]}
      """;

  record Shape(String name, String file) {
    @Override
    public String toString() {
      return name;
    }
  }

  private RouteShapes() {}

  /// The built-in shapes, `tocsin.alarm.seeds` random ones, and the files in the folder
  /// `tocsin.alarm.routes`.
  static List<Shape> all() throws IOException {
    var shapes = new ArrayList<>(written());
    IntStream.range(0, Integer.getInteger("tocsin.alarm.seeds", 3))
        .forEach(seed -> shapes.add(random(seed)));
    shapes.addAll(inFolder("tocsin.alarm.routes"));
    return shapes;
  }

  /// The files in the folder that a system property names, if it is set.
  static List<Shape> inFolder(String property) throws IOException {
    var shapes = new ArrayList<Shape>();
    String folder = System.getProperty(property);
    if (folder != null) {
      try (Stream<Path> files = Files.list(Path.of(folder))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".yml")).sorted().toList()) {
          shapes.add(withLastResort(file.getFileName().toString(), Files.readString(file)));
        }
      }
    }
    return shapes;
  }

  private static List<Shape> written() {
    return List.of(
        of("one group", "{receiver: chat}"),
        of(
            "two severities",
            """
            {receiver: chat, group_by: [namespace], routes: [
              {matchers: ['severity=~"critical|alert"'], receiver: pager}]}\
            """),
        of(
            "a root that pages",
            """
            {receiver: pager, routes: [
              {matchers: [product=mail, severity=ticket], receiver: mail-tickets},
              {matchers: [product=web], receiver: web-chat, routes: [
                {matchers: [severity=p1], receiver: web-pager}]}]}\
            """),
        of(
            "namespaces",
            """
            {receiver: nobody, group_by: [namespace], routes: [
              {matchers: [alertname=Watchdog], receiver: switch, repeat_interval: 5m},
              {matchers: [namespace=shop], receiver: shop-chat, routes: [
                {matchers: [severity=critical], receiver: shop-pager}]},
              {matchers: [namespace=data], receiver: data-chat}]}\
            """),
        of(
            "page and ticket",
            """
            {receiver: tickets, group_by: [alertname], routes: [
              {matchers: [severity=page, project=prod], receiver: pager, continue: true},
              {matchers: [severity=fyi], receiver: nobody}]}\
            """),
        of(
            "teams and a logger",
            """
            {receiver: nobody, routes: [
              {receiver: logger, continue: true},
              {matchers: [team=sre], routes: [
                {matchers: [severity=page], receiver: sre-pager},
                {matchers: [severity=critical], receiver: sre-chat}]},
              {matchers: [team=data], receiver: data-chat}]}\
            """),
        of(
            "negative matchers",
            """
            {receiver: nobody, routes: [
              {matchers: [env=dev], receiver: dev-chat},
              {matchers: [severity=critical, 'env!~"dev|test"'], receiver: pager},
              {matchers: [severity=warning, type!=heartbeat], receiver: chat}]}\
            """),
        of(
            "office hours",
            """
            {receiver: mail, routes: [
              {matchers: [severity=warning], receiver: chat, active_time_intervals: [office]},
              {matchers: [severity=critical], receiver: pager, continue: true},
              {matchers: [severity=critical], receiver: chat}]}\
            """));
  }

  static Shape random(int seed) {
    var random = new SplittableRandom(seed);
    return of(
        "seed " + seed,
        "{receiver: %s, group_by: %s, routes: %s}"
            .formatted(
                pick(random, "nobody", "chat", "pager"),
                pick(random, "[]", "[alertname]", "[team]", "[namespace, severity]"),
                routes(random, 2)));
  }

  private static List<String> routes(SplittableRandom random, int depth) {
    var routes = new ArrayList<String>();
    for (int left = depth == 0 ? 0 : random.nextInt(depth - 1, 2 * depth + 1); left > 0; left--) {
      routes.add(
          "{matchers: [%s], receiver: %s, continue: %s, routes: %s}"
              .formatted(
                  pick(
                      random,
                      "severity=critical",
                      "severity=warning",
                      "'severity=~page|critical', env!=dev",
                      "severity=info",
                      "team=a",
                      "team=b",
                      "team!=a",
                      "namespace=shop",
                      "env=dev"),
                  pick(random, "nobody", "chat", "mail", "a-chat", "a-pager", "pager"),
                  random.nextInt(4) == 0,
                  routes(random, depth - 1)));
    }
    return routes;
  }

  private static String pick(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static Shape of(String name, String route) {
    var names =
        new TreeSet<>(RECEIVER.matcher(route).results().map(each -> each.group(1)).toList());
    String receivers = names.stream().map(RouteShapes::receiver).collect(Collectors.joining());
    return withLastResort(
        name, "route: " + route.replace('\n', ' ') + "\nreceivers:\n" + receivers + COMMON);
  }

  private static String receiver(String name) {
    if (name.equals("nobody")) {
      return "- {name: nobody}\n";
    }
    String integration =
        name.endsWith("pager")
            ? "pagerduty_configs: [{routing_key: key}]"
            : "webhook_configs: [{url: 'http://hook.invalid'}]";
    return "- {name: %s, %s}\n".formatted(name, integration);
  }

  private static Shape withLastResort(String name, String file) {
    var first = FIRST_RECEIVER.matcher(file);
    if (!first.find()) {
      throw new IllegalArgumentException(name + " has no list of receivers");
    }
    return new Shape(
        name,
        file.substring(0, first.end(1)) + receiver(LAST_RESORT) + file.substring(first.start(1)));
  }
}
