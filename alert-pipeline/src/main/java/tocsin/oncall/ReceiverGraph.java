package tocsin.oncall;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.alert.DirectAlerts;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.timeinterval.TimeInterval;

/// Whom the receivers of a configuration reach. Delivery, checks, links and pages all ask here,
/// because a receiver without integrations may still page people. It has no state of its own, so
/// any thread may use it.
public final class ReceiverGraph {
  /// A configuration without receivers.
  public static final ReceiverGraph NONE =
      offline(Map.of(), DeliveryPolicies.DEFAULT, OnCallConfig.NONE);

  private final Map<String, List<String>> integrations;
  private final DeliveryPolicies terms;
  private final OnCallConfig onCall;
  private final Function<String, Optional<Roster>> rosters;
  private final Map<String, List<TimeInterval>> intervals;

  /// The labels that decide which steps apply; none if no step has a filter.
  private final Supplier<Set<String>> decisive = Suppliers.memoize(this::decisiveLabels);

  /// @param integrations their types, by receiver
  /// @param rosters by schedule
  /// @param intervals those that steps can name
  public ReceiverGraph(
      Map<String, List<String>> integrations,
      DeliveryPolicies terms,
      OnCallConfig onCall,
      Function<String, Optional<Roster>> rosters,
      Map<String, List<TimeInterval>> intervals) {
    this.intervals = intervals;
    this.integrations = integrations;
    this.terms = terms;
    this.onCall = onCall;
    this.rosters = rosters;
  }

  /// From files alone, and so without overrides and the events of calendars.
  public static ReceiverGraph offline(
      Map<String, List<String>> integrations, DeliveryPolicies terms, OnCallConfig onCall) {
    var rosters = new HashMap<String, Roster>();
    onCall.schedules().forEach((name, each) -> rosters.put(name, new Roster(each, List.of())));
    return new ReceiverGraph(
        integrations, terms, onCall, name -> Optional.ofNullable(rosters.get(name)), Map.of());
  }

  /// The same with other delivery policies.
  public ReceiverGraph with(DeliveryPolicies other) {
    return new ReceiverGraph(integrations, other, onCall, rosters, intervals);
  }

  /// The same with other time intervals.
  public ReceiverGraph during(Map<String, List<TimeInterval>> other) {
    return new ReceiverGraph(integrations, terms, onCall, rosters, other);
  }

  /// What the steps can tell of an alert, so that alerts of one kind share their chains. It is
  /// empty if every step applies: for a page by hand, and if no step has a filter.
  public Optional<Labels> kindOf(Labels alert) {
    return decisive.get().isEmpty() || DirectAlerts.isDirect(alert)
        ? Optional.empty()
        : Optional.of(alert.retain(decisive.get()));
  }

  private Set<String> decisiveLabels() {
    var names = new HashSet<String>();
    onCall
        .filters()
        .forEach(filter -> {
          names.add("severity");
          filter.matchers().forEach(matcher -> names.add(matcher.name()));
        });
    return names;
  }

  /// Whom an alert that is first flushed at a time would reach, if every step applies to it and
  /// every integration works.
  public Chain of(String receiver, Instant at) {
    return of(receiver, Optional.empty(), at, at, Deliveries.WORKING);
  }

  /// Whom this alert would reach if it is first flushed at a time, and every integration works.
  public Chain of(String receiver, Labels alert, Instant at) {
    return of(receiver, kindOf(alert), at, at, Deliveries.WORKING);
  }

  /// Whom an alert reaches, given how its deliveries have gone.
  ///
  /// @param kind from [#kindOf]
  /// @param start when its steps started, or will start again
  public Chain of(
      String receiver, Optional<Labels> kind, Instant start, Instant now, Deliveries deliveries) {
    return Paging.chain(new StepChoice(this, kind), receiver, start, now, deliveries);
  }

  /// Who is on call at a time, by the schedules that a receiver's steps lead to.
  public SortedMap<String, SortedSet<String>> onCall(String receiver, Instant at) {
    var people = new TreeMap<String, SortedSet<String>>();
    for (String schedule : of(receiver, at).schedules()) {
      roster(schedule)
          .ifPresent(roster -> people.put(schedule, new TreeSet<>(roster.at(at).keySet())));
    }
    return people;
  }

  /// The names of all receivers.
  public Set<String> names() {
    return Collections.unmodifiableSet(integrations.keySet());
  }

  /// The types of a receiver's own integrations.
  public List<String> integrations(String receiver) {
    return integrations.getOrDefault(receiver, List.of());
  }

  /// The steps of a receiver.
  public List<Step> steps(String receiver) {
    return onCall.stepsOf(receiver, terms);
  }

  /// The outbox's fallback for a receiver.
  public Optional<DeliveryPolicy.Fallback> fallback(String receiver) {
    return terms.of(receiver).fallback().filter(to -> !to.receiver().equals(receiver));
  }

  /// Whether a receiver's alerts need timers, for its own steps or for those of its fallback.
  public boolean escalates(String receiver) {
    return !steps(receiver).isEmpty()
        || (!isEmpty(receiver)
            && fallback(receiver).filter(to -> delegates(to.receiver())).isPresent());
  }

  /// Whether a receiver's alerts reach no integration, whoever is on call.
  public boolean discards(String receiver) {
    return isEmpty(receiver) && others(receiver).stream().allMatch(this::isEmpty);
  }

  /// The receivers that discard their alerts.
  public Set<String> discarding() {
    return names().stream().filter(this::discards).collect(Collectors.toSet());
  }

  /// The receivers that reach an integration.
  public Set<String> working() {
    return names().stream().filter(name -> !discards(name)).collect(Collectors.toSet());
  }

  /// The other receivers that can get a receiver's alerts, at any time and after any failure.
  public Set<String> others(String receiver) {
    var names = new LinkedHashSet<String>();
    if (isEmpty(receiver) && steps(receiver).isEmpty()) {
      return names;
    }
    names.add(receiver);
    addSteps(receiver, names);
    for (String covered : List.copyOf(names)) {
      Optional<String> to = fallback(covered).map(DeliveryPolicy.Fallback::receiver);
      if (to.isPresent() && names.add(to.get()) && delegates(to.get())) {
        addSteps(to.get(), names);
      }
    }
    names.remove(receiver);
    return names;
  }

  /// The receivers that the steps and fallbacks of any of these lead to.
  public Set<String> othersOfAll(Set<String> receivers) {
    return receivers.stream().flatMap(name -> others(name).stream()).collect(Collectors.toSet());
  }

  private void addSteps(String receiver, Set<String> names) {
    var open = new ArrayDeque<>(steps(receiver));
    while (!open.isEmpty()) {
      Set<String> named =
          switch (open.remove().target()) {
            case Step.ToReceiver(var name) -> Set.of(name);
            case Step.ToPerson(var person) ->
                person.contacts().stream()
                    .map(Person.Contact::receiver)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            case Step.ToSchedule(var name, _) ->
                roster(name).map(Roster::receivers).orElse(Set.of());
          };
      for (String name : named) {
        if (names.add(name) && delegates(name)) {
          open.addAll(steps(name));
        }
      }
    }
  }

  /// Whether a receiver's own integrations are its first step, as when all its steps come later.
  public boolean isFirstStep(String receiver) {
    List<Step> steps = steps(receiver);
    var self = new Step.ToReceiver(receiver);
    return !steps.isEmpty()
        && (steps.stream().noneMatch(step -> step.after().isZero())
            || steps.stream()
                .anyMatch(step -> step.after().isZero() && step.target().equals(self)));
  }

  /// The team that owns a receiver; empty for the server.
  public Optional<Scope> scopeOf(String receiver) {
    if (!addresses().contains(receiver)) {
      return Optional.ofNullable(onCall.owners().get(receiver));
    }
    return others(receiver).stream().findFirst().map(onCall.owners()::get);
  }

  /// The [Addresses] of all people and schedules.
  public Set<String> addresses() {
    return Sets.filter(
        onCall.steps().keySet(),
        name -> Addresses.nameIn(name).isPresent() && !integrations.containsKey(name));
  }

  /// Whether a page by hand to a receiver or an address reaches an integration.
  public boolean canPage(String name) {
    return (integrations.containsKey(name) || addresses().contains(name)) && !discards(name);
  }

  /// The person whom a receiver belongs to, or its own name unless there is exactly one.
  public String personOf(String receiver) {
    return onCall.peopleByReceiver().getOrDefault(receiver, receiver);
  }

  /// Whether a page is for somebody of this name: its person, or else its receiver.
  public boolean isFor(Page page, String name) {
    return onCall
            .people()
            .anyMatch(person ->
                person.isCalled(name)
                    && person.has(page.receiver())
                    && page.person().map(person.name()::equals).orElse(true))
        || page.receiver().equals(name);
  }

  /// The addresses of the people who have this name or alias, and of the schedule of this name.
  public List<String> addressesOf(String name) {
    return addresses().stream()
        .filter(address ->
            Addresses.nameIn(address).equals(Optional.of(name))
                || (steps(address).getFirst().target() instanceof Step.ToPerson(var person)
                    && person.isCalled(name)))
        .sorted()
        .toList();
  }

  /// Whether the alerts of one receiver can reach another receiver, or an address.
  public boolean leadsTo(String from, String to, Instant now) {
    if (!addresses().contains(to)) {
      return others(from).contains(to);
    }
    return switch (steps(to).getFirst().target()) {
      case Step.ToSchedule(var name, _) -> of(from, now).schedules().contains(name);
      case Step.ToPerson(var person) -> others(from).stream().anyMatch(person::has);
      case Step.ToReceiver(var name) -> others(from).contains(name);
    };
  }

  /// Whether any person has a receiver.
  public boolean isPersonal(String receiver) {
    return onCall.people().anyMatch(person -> person.has(receiver));
  }

  boolean isEmpty(String receiver) {
    return integrations(receiver).isEmpty()
        && (integrations.containsKey(receiver) || addresses().contains(receiver));
  }

  /// Whether a receiver consists of steps alone. A step or fallback that names it takes these
  /// steps; one that names any other receiver uses only its integrations.
  boolean delegates(String receiver) {
    return isEmpty(receiver) && !onCall.steps().getOrDefault(receiver, List.of()).isEmpty();
  }

  Map<String, List<TimeInterval>> intervals() {
    return intervals;
  }

  Optional<Roster> roster(String schedule) {
    return rosters.apply(schedule);
  }

  Collection<Schedule> schedules() {
    return new TreeMap<>(onCall.schedules()).values();
  }
}
