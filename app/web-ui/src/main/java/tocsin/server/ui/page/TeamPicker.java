package tocsin.server.ui.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.settings.Scopes;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.server.http.Caller;
import tocsin.server.member.configuration.ActiveConfiguration;

/// Decides which teams the console shows. A browser keeps the user's choice in a cookie, which
/// grants nothing: a choice that the user's roles do not allow is ignored.
public final class TeamPicker {
  static final String COOKIE = "tocsin_team";

  /// The query parameter with which a link overrides the cookie.
  public static final String PARAMETER = "scope";

  static final String ALL = "all";

  private static final Logger LOG = LoggerFactory.getLogger(TeamPicker.class);
  private static final String OWN = "own";
  private static final String TEAM = "team.";
  private static final int MAX_OPTIONS = 1_000;

  private final Supplier<Optional<Teams>> configured;
  private final LabelValues alerts;

  /// The label of scopes, and the teams that the configuration names.
  public record Teams(String label, Set<String> names) {
    /// Empty if the configuration has no teams.
    public static Optional<Teams> of(ActiveConfiguration config) {
      Scopes scopes = config.scopes();
      var names = new TreeSet<>(scopes.teams().keySet());
      config
          .teams()
          .inForce()
          .documents()
          .forEach(
              each -> each.document().owner().ifPresent(owner -> names.addAll(owner.values())));
      return names.isEmpty() && !scopes.enabled()
          ? Optional.empty()
          : Optional.of(new Teams(scopes.label(), names));
    }
  }

  /// Finds the teams that have alerts.
  @FunctionalInterface
  public interface LabelValues {
    Set<String> of(String label) throws InterruptedException;
  }

  /// An entry of the list.
  ///
  /// @param choice the value for the form and the cookie
  record Option(String choice, String text, boolean selected) {}

  public TeamPicker(Supplier<Optional<Teams>> configured, LabelValues alerts) {
    this.configured = configured;
    this.alerts = alerts;
  }

  /// The scope that pages are narrowed to; empty if they are not. Without a choice, someone who can
  /// view more than they can edit sees their own teams.
  Optional<Scope> narrowing(UriInfo uri, Map<String, Cookie> cookies) {
    String choice =
        Optional.of(Fields.of(uri).get(PARAMETER))
            .filter(this::isValid)
            .or(() -> Optional.ofNullable(cookies.get(COOKIE)).map(Cookie::getValue))
            .orElse(OWN);
    return choice.equals(ALL) ? Optional.empty() : team(choice).or(TeamPicker::own);
  }

  /// The choice that shows another user the same scope; empty without teams, or for several.
  String choiceOf(Optional<Scope> scope) {
    if (scope.isEmpty()) {
      return label().isPresent() ? ALL : "";
    }
    return scope.get().onlyValue().map(TeamPicker::choiceOf).orElse("");
  }

  private static String choiceOf(String team) {
    return TEAM + HexFormat.of().formatHex(team.getBytes(UTF_8));
  }

  boolean isValid(String choice) {
    return choice.equals(ALL) || choice.equals(OWN) || team(choice).isPresent();
  }

  private Optional<Scope> team(String choice) {
    if (!choice.matches("team\\.([0-9a-f]{2}){1,1000}")) {
      return Optional.empty();
    }
    String name = new String(HexFormat.of().parseHex(choice.substring(TEAM.length())), UTF_8);
    return label()
        .map(label -> Scope.of(label, name))
        .filter(team -> viewable().map(scope -> scope.includes(team)).orElse(true));
  }

  private Optional<String> label() {
    return Caller.current().grants().stream()
        .flatMap(grant -> grant.scope().stream())
        .map(Scope::label)
        .findFirst()
        .or(() -> configured.get().map(Teams::label));
  }

  /// Where the user may view; empty for everywhere.
  public static Optional<Scope> viewable() {
    return Caller.current().grant(Role.VIEWER).flatMap(Grant::scope);
  }

  /// The teams that the user may edit for, unless that is all that they may view.
  private static Optional<Scope> own() {
    return Caller.current()
        .grant(Role.EDITOR)
        .flatMap(Grant::scope)
        .filter(scope -> !viewable().equals(Optional.of(scope)));
  }

  /// What the user can choose from; empty if there is no choice.
  List<Option> options(Optional<Scope> narrowing) throws InterruptedException {
    String label = label().orElse(null);
    if (label == null || viewable().flatMap(Scope::onlyValue).isPresent()) {
      return List.of();
    }
    var options = new ArrayList<Option>();
    options.add(
        new Option(ALL, viewable().isEmpty() ? "All teams" : "All my teams", narrowing.isEmpty()));
    own()
        .filter(scope -> scope.onlyValue().isEmpty())
        .ifPresent(scope ->
            options.add(new Option(OWN, "Teams that I can edit", narrowing.equals(own()))));
    var names = new TreeSet<>(known(label).stream().sorted().limit(MAX_OPTIONS).toList());
    narrowing.ifPresent(scope -> names.addAll(scope.values()));
    own().ifPresent(scope -> names.addAll(scope.values()));
    for (String name : names) {
      options.add(
          new Option(
              choiceOf(name), name, narrowing.flatMap(Scope::onlyValue).equals(Optional.of(name))));
    }
    return options;
  }

  private Set<String> known(String label) throws InterruptedException {
    if (viewable().isPresent()) {
      return Set.copyOf(viewable().get().values());
    }
    var names = new HashSet<String>();
    try {
      names.addAll(alerts.of(label));
    } catch (RejectedExecutionException e) {
      // The status pages must open while the member is overloaded.
      LOG.atDebug().addKeyValue("err", e).log("The team picker lists only configured teams");
    }
    configured
        .get()
        .filter(teams -> teams.label().equals(label))
        .ifPresent(teams -> names.addAll(teams.names()));
    return names;
  }
}
