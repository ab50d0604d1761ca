package tocsin.server.member.services;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import tocsin.config.RoutingFragment;
import tocsin.duration.DurationText;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;
import tocsin.routing.Route;

/// Prints the configuration for a caller with a scope.
///
/// amtool and Grafana parse the first YAML document as an `alertmanager.yml`. Unless the scope has
/// just one, that is the visible routing tree with the names that it refers to. The configuration
/// of the scope's teams follows.
final class VisibleConfiguration {
  private VisibleConfiguration() {}

  static String print(VisibleRouting routing) {
    List<RoutingFragment> own = routing.fragments();
    if (own.size() == 1 && own.getFirst().source().standalone()) {
      return own.getFirst().printed();
    }
    var text = new StringBuilder(outline(routing.tree()));
    for (RoutingFragment fragment : own) {
      text.append("---\n# ")
          .append(Quoting.quote(fragment.source().prefix()))
          .append('\n')
          .append(fragment.printed());
    }
    return text.toString();
  }

  private static String outline(Route root) {
    var receivers = new TreeSet<String>();
    var intervals = new TreeSet<String>();
    root.walk(route -> {
      receivers.add(route.receiver());
      intervals.addAll(route.muteTimeIntervals());
      intervals.addAll(route.activeTimeIntervals());
    });
    var top = new LinkedHashMap<String, Object>();
    top.put("route", route(root));
    put(top, "receivers", named(receivers));
    put(top, "time_intervals", named(intervals));
    return new Dump(DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build())
        .dumpToString(top);
  }

  private static List<Map<String, String>> named(Set<String> names) {
    return names.stream().map(name -> Map.of("name", name)).toList();
  }

  private static Map<String, Object> route(Route route) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("receiver", route.receiver());
    put(fields, "matchers", route.matchers().stream().map(MatcherText::of).toList());
    put(fields, "group_by", route.groupBy().all() ? List.of("...") : route.groupBy().names());
    fields.put("continue", route.continues());
    fields.put("group_wait", DurationText.format(route.groupWait()));
    fields.put("group_interval", DurationText.format(route.groupInterval()));
    fields.put("repeat_interval", DurationText.format(route.repeatInterval()));
    put(fields, "mute_time_intervals", route.muteTimeIntervals());
    put(fields, "active_time_intervals", route.activeTimeIntervals());
    put(fields, "routes", route.children().stream().map(VisibleConfiguration::route).toList());
    return fields;
  }

  /// Copies the values, because a list that occurs twice would be printed as an alias.
  private static void put(Map<String, Object> fields, String key, Collection<?> values) {
    if (!values.isEmpty()) {
      fields.put(key, new ArrayList<>(values));
    }
  }
}
