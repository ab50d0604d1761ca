package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.rules.time.Slots;

/// A validated rule group.
///
/// @param file the path as matched by its glob
/// @param interval empty for the global default
/// @param queryOffset empty for the global default
/// @param limit the maximum number of series or alerts for each rule; 0 for no limit
/// @param scope its team, whose series its rules read unless it has source tenants; empty for all
/// @param extensions the keys that other rule engines add
public record RuleGroupSpec(
    String file,
    String name,
    Optional<Duration> interval,
    Optional<Duration> queryOffset,
    int limit,
    List<RuleSpec> rules,
    Optional<Scope> scope,
    Extensions extensions) {
  /// The keys of vmalert and Mimir that change a group's results.
  ///
  /// @param logsQl whether it has `type: vlogs`
  /// @param phase its evaluation time within the interval; empty to derive that from its name
  /// @param parameters added to each query
  /// @param headers added to each query; they may be secret
  /// @param sourceTenants the teams whose series a team's group reads in place of its own
  /// @param paused whether it has `paused: true`, and so has no rules
  public record Extensions(
      boolean logsQl,
      Optional<Duration> phase,
      Map<String, List<String>> parameters,
      Map<String, String> headers,
      List<String> sourceTenants,
      boolean paused) {
    /// Those of a plain Prometheus group.
    public static final Extensions NONE =
        new Extensions(false, Optional.empty(), Map.of(), Map.of());

    /// Copies the maps.
    public Extensions {
      parameters = Map.copyOf(parameters);
      headers = Map.copyOf(headers);
      sourceTenants = sourceTenants.stream().distinct().sorted().toList();
    }

    /// Those of a running group that reads its own series.
    public Extensions(
        boolean logsQl,
        Optional<Duration> phase,
        Map<String, List<String>> parameters,
        Map<String, String> headers) {
      this(logsQl, phase, parameters, headers, List.of(), false);
    }

    /// Whether it adds anything to a query.
    public boolean changesRequests() {
      return !parameters.isEmpty() || !headers.isEmpty();
    }

    @Override
    public String toString() {
      return "Extensions["
          + logsQl
          + ", "
          + phase
          + ", "
          + parameters.keySet()
          + ", "
          + headers.keySet()
          + ", "
          + sourceTenants
          + ", "
          + paused
          + "]";
    }
  }

  /// A group without extensions.
  public RuleGroupSpec(
      String file,
      String name,
      Optional<Duration> interval,
      Optional<Duration> queryOffset,
      int limit,
      List<RuleSpec> rules,
      Optional<Scope> scope) {
    this(file, name, interval, queryOffset, limit, rules, scope, Extensions.NONE);
  }

  /// Copies the rules.
  public RuleGroupSpec {
    rules = List.copyOf(rules);
  }

  /// A group without a scope.
  public RuleGroupSpec(
      String file,
      String name,
      Optional<Duration> interval,
      Optional<Duration> queryOffset,
      int limit,
      List<RuleSpec> rules) {
    this(file, name, interval, queryOffset, limit, rules, Optional.empty());
  }

  /// This group in another file, which also changes its key and its evaluation times.
  public RuleGroupSpec inFile(String other) {
    return new RuleGroupSpec(other, name, interval, queryOffset, limit, rules, scope, extensions);
  }

  /// This group as a team's: its rules read only the team's series, and label their results.
  ///
  /// @throws IllegalArgumentException if the scope has several values
  public RuleGroupSpec confinedTo(Scope team) {
    String value =
        team.onlyValue()
            .orElseThrow(() -> new IllegalArgumentException("a rule group belongs to one team"));
    List<RuleSpec> labelled =
        rules.stream().map(rule -> labelled(rule, team.label(), value)).toList();
    return new RuleGroupSpec(
        file, name, interval, queryOffset, limit, labelled, Optional.of(team), extensions);
  }

  private static RuleSpec labelled(RuleSpec rule, String label, String value) {
    var labels = new LinkedHashMap<>(rule.labels());
    labels.put(label, value);
    return switch (rule) {
      case RuleSpec.Recording _ ->
          new RuleSpec.Recording(
              rule.name(), rule.expression(), labels, rule.line(), rule.failure());
      case RuleSpec.Alerting alert ->
          new RuleSpec.Alerting(
              alert.name(),
              alert.expression(),
              alert.holdFor(),
              alert.keepFiringFor(),
              labels,
              alert.annotations(),
              alert.line(),
              alert.failure());
    };
  }

  /// The tenants whose series it reads in place of its team's; empty for an ordinary group.
  public Optional<Scope> sourceTenants() {
    return extensions.sourceTenants().isEmpty()
        ? Optional.empty()
        : scope.map(own -> new Scope(own.label(), extensions.sourceTenants()));
  }

  /// The only series that its rules may read; empty for all.
  public Optional<Scope> readScope() {
    return sourceTenants().or(() -> scope);
  }

  /// Whether someone with this scope may see the group. One without a scope belongs to no team.
  public boolean isWithin(Optional<Scope> reader) {
    return reader.isEmpty() || scope.filter(reader.get()::includes).isPresent();
  }

  /// The group's key: `file;name`.
  public String key() {
    return file + ";" + name;
  }

  /// The first evaluation time at or after `from`.
  ///
  /// @param every the group's effective interval
  public Instant slotAtOrAfter(Instant from, Duration every) {
    Instant slot = Slots.of(file, name, extensions.phase(), every).atOrBefore(from);
    return slot.isBefore(from) ? slot.plus(every) : slot;
  }
}
