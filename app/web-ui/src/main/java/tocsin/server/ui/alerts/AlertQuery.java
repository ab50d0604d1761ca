package tocsin.server.ui.alerts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.TypedMatchers;

/// The view state of the alert list. All of it is in the URL, so every view can be shared.
public final class AlertQuery {
  /// All alerts in their notification groups.
  public static final AlertQuery ALL = new AlertQuery(Map.of());

  /// Alertmanager's switches. Each hides one state when it is `false`.
  private static final List<String> SWITCHES = List.of("active", "silenced", "inhibited", "muted");

  private static final List<String> PARAMETERS =
      Stream.concat(
              Stream.of("filter", "state", "ack", "receiver", "group", "view", "page", "open"),
              SWITCHES.stream())
          .toList();

  private final Map<String, String> parameters;

  private AlertQuery(Map<String, String> parameters) {
    this.parameters = parameters;
  }

  public static AlertQuery of(Fields fields) {
    var parameters = new HashMap<String, String>();
    PARAMETERS.forEach(name -> parameters.put(name, fields.get(name)));
    parameters.put("filter", String.join(", ", fields.all("filter")));
    return new AlertQuery(parameters);
  }

  String parameter(String name) {
    return parameters.getOrDefault(name, "");
  }

  /// The values of a comma-separated parameter.
  List<String> list(String name) {
    return Arrays.stream(parameter(name).split(","))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .distinct()
        .toList();
  }

  AlertQuery with(String name, String value) {
    var changed = new HashMap<>(parameters);
    changed.put(name, value);
    return new AlertQuery(changed);
  }

  /// Changes which alerts are listed, and so returns to the first page.
  AlertQuery select(String name, String value) {
    return with(name, value).with("page", "").with("open", "");
  }

  AlertQuery inState(String state) {
    AlertQuery query = select("state", state);
    for (String name : SWITCHES) {
      query = query.with(name, "");
    }
    return query;
  }

  boolean hasTerm(Matcher matcher) {
    return Search.terms(parameter("filter")).contains(TypedMatchers.text(matcher));
  }

  AlertQuery withTerm(Matcher matcher) {
    return hasTerm(matcher) ? this : toggleTerm(matcher);
  }

  AlertQuery toggleTerm(Matcher matcher) {
    var terms = new ArrayList<>(Search.terms(parameter("filter")));
    if (!terms.remove(TypedMatchers.text(matcher))) {
      terms.add(TypedMatchers.text(matcher));
    }
    return select("filter", String.join(", ", terms));
  }

  /// The states that Alertmanager's switches hide.
  List<String> hiddenStates() {
    return SWITCHES.stream().filter(name -> parameter(name).equals("false")).toList();
  }

  Predicate<ListedAlert> stateFilter() {
    String word = parameter("state");
    Optional<DisplayState> only =
        Arrays.stream(DisplayState.values()).filter(each -> each.word().equals(word)).findFirst();
    List<String> hidden = hiddenStates();
    return alert ->
        (only.isEmpty() || only.get() == alert.state())
            && (hidden.isEmpty() || !isHidden(alert, hidden));
  }

  private static boolean isHidden(ListedAlert alert, List<String> hidden) {
    var status = alert.view().status();
    return (!alert.state().isSuppressed() && hidden.contains("active"))
        || (!status.silencedBy().isEmpty() && hidden.contains("silenced"))
        || (!status.inhibitedBy().isEmpty() && hidden.contains("inhibited"))
        || (!status.mutedBy().isEmpty() && hidden.contains("muted"));
  }

  Predicate<ListedAlert> ackFilter() {
    return switch (parameter("ack")) {
      case "true" -> alert -> alert.ack().isPresent();
      case "false" -> alert -> alert.ack().isEmpty();
      default -> _ -> true;
    };
  }

  /// Whether anything besides the search box narrows the list.
  boolean hasOtherFilters() {
    return !hiddenStates().isEmpty()
        || Stream.of("state", "ack", "receiver").anyMatch(name -> !parameter(name).isEmpty());
  }

  Link link() {
    Link link = Link.to("");
    PARAMETERS.forEach(name -> link.with(name, parameter(name)));
    return link;
  }

  /// The query string with its `?`; empty for the default view.
  String href() {
    return link().toString();
  }

  /// Matchers in the syntax of the search box and the silence form.
  public static String text(List<Matcher> matchers) {
    return matchers.stream().map(TypedMatchers::text).collect(Collectors.joining(", "));
  }

  static String text(Labels labels) {
    return text(
        labels.toMap().entrySet().stream()
            .map(label -> Matcher.equal(label.getKey(), label.getValue()))
            .toList());
  }
}
