package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RuleService;

/// `GET /api/v1/rules` and `GET /api/v1/alerts`.
@Path("/api/v1")
@Scoped(Scoping.CONFINED)
public final class RulesResource {
  private final RuleService rules;
  private final Function<String, List<Matcher>> selectors;

  /// Creates the resource.
  ///
  /// @param selectors parses a metric selector, or throws IllegalArgumentException
  public RulesResource(RuleService rules, Function<String, List<Matcher>> selectors) {
    this.rules = rules;
    this.selectors = selectors;
  }

  /// The groups and their rules.
  @GET
  @Path("rules")
  public Response rules(@Context UriInfo uri) throws InterruptedException {
    Parameters parameters = Parameters.of(uri);
    Predicate<RuleView> filter = filter(parameters);
    boolean withoutAlerts = parameters.flag("exclude_alerts");
    List<String> names = parameters.all("rule_group[]");
    List<String> files = parameters.all("file[]");
    List<RuleGroupView> groups =
        rules.groups(RequestScope.current()).stream()
            .filter(group -> names.isEmpty() || names.contains(group.spec().name()))
            .filter(group -> files.isEmpty() || files.contains(group.spec().file()))
            .map(group -> only(group, filter))
            .filter(group -> !group.rules().isEmpty())
            .toList();
    GroupPage page = GroupPage.of(groups, parameters);
    List<RuleGroupView> shown =
        withoutAlerts ? page.groups() : rules.withCurrentValues(page.groups());
    return Envelope.data(json -> {
      json.writeStartObject();
      json.writeArrayFieldStart("groups");
      for (RuleGroupView group : shown) {
        RuleWriter.group(json, group, withoutAlerts);
      }
      json.writeEndArray();
      if (!page.nextToken().isEmpty()) {
        json.writeStringField("groupNextToken", page.nextToken());
      }
      json.writeEndObject();
    });
  }

  private static RuleGroupView only(RuleGroupView group, Predicate<RuleView> filter) {
    return group.with(group.rules().stream().filter(filter).toList());
  }

  private Predicate<RuleView> filter(Parameters parameters) {
    String type = parameters.text("type").toLowerCase(Locale.ROOT);
    if (!List.of("", "alert", "record").contains(type)) {
      throw PromException.parameter(
          "type", "not supported value \"" + parameters.text("type") + "\"");
    }
    List<String> names = parameters.all("rule_name[]");
    List<List<Matcher>> matchers = matchers(parameters.all("match[]"));
    return rule -> {
      boolean kind =
          switch (rule.spec()) {
            case RuleSpec.Alerting _ -> !type.equals("record");
            case RuleSpec.Recording _ -> !type.equals("alert");
          };
      return kind
          && (names.isEmpty() || names.contains(rule.spec().name()))
          && (matchers.isEmpty() || anyMatches(matchers, rule));
    };
  }

  private static boolean anyMatches(List<List<Matcher>> matchers, RuleView rule) {
    Labels labels = Labels.of(rule.spec().labels());
    return matchers.stream().anyMatch(all -> Matcher.all(all, labels));
  }

  private List<List<Matcher>> matchers(List<String> texts) {
    var parsed = new ArrayList<List<Matcher>>();
    for (String text : texts) {
      try {
        parsed.add(selectors.apply(text));
      } catch (IllegalArgumentException e) {
        throw PromException.parameter("match[]", String.valueOf(e.getMessage()));
      }
    }
    return parsed;
  }

  /// The alerts of all rules.
  @GET
  @Path("alerts")
  public Response alerts() throws InterruptedException {
    List<RuleAlert> alerts = rules.alerts(RequestScope.current());
    return Envelope.data(json -> {
      json.writeStartObject();
      json.writeFieldName("alerts");
      RuleWriter.alerts(json, alerts);
      json.writeEndObject();
    });
  }
}
