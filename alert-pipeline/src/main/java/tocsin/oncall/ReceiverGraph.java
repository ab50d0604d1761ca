package tocsin.oncall;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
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
import java.util.stream.Collectors;
import tocsin.labels.Scope;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;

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

  /// @param integrations their types, by receiver
  /// @param rosters by schedule
  public ReceiverGraph(
      Map<String, List<String>> integrations,
      DeliveryPolicies terms,
      OnCallConfig onCall,
      Function<String, Optional<Roster>> rosters) {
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
        integrations, terms, onCall, name -> Optional.ofNullable(rosters.get(name)));
  }

  /// The same with other delivery policies.
  public ReceiverGraph with(DeliveryPolicies other) {
    return new ReceiverGraph(integrations, other, onCall, rosters);
  }

  /// Whom an alert that is first flushed at a time would reach, if every integration works.
  public Chain of(String receiver, Instant at) {
    return of(receiver, at, at, Deliveries.WORKING);
  }

  /// Whom an alert reaches, given how its deliveries have gone.
  ///
  /// @param start when its steps started, or will start again
  public Chain of(String receiver, Instant start, Instant now, Deliveries deliveries) {
    return Paging.chain(this, receiver, start, now, deliveries);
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
    return Optional.ofNullable(onCall.owners().get(receiver));
  }

  /// The person whom a receiver belongs to, or its own name unless there is exactly one.
  public String personOf(String receiver) {
    return onCall.peopleByReceiver().getOrDefault(receiver, receiver);
  }

  /// Whether any person of a schedule has a receiver.
  public boolean isPersonal(String receiver) {
    return onCall.schedules().values().stream()
        .flatMap(schedule -> schedule.people().values().stream())
        .flatMap(person -> person.contacts().stream())
        .anyMatch(contact -> contact.receiver().equals(receiver));
  }

  boolean isEmpty(String receiver) {
    return integrations.containsKey(receiver) && integrations(receiver).isEmpty();
  }

  /// Whether a receiver consists of steps alone. A step or fallback that names it takes these
  /// steps; one that names any other receiver uses only its integrations.
  boolean delegates(String receiver) {
    return isEmpty(receiver) && !onCall.steps().getOrDefault(receiver, List.of()).isEmpty();
  }

  Optional<Roster> roster(String schedule) {
    return rosters.apply(schedule);
  }

  Collection<Schedule> schedules() {
    return new TreeMap<>(onCall.schedules()).values();
  }
}
