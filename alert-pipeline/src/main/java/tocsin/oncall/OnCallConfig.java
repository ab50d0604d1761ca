package tocsin.oncall;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Scope;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;

/// The escalation steps and the section `on_call`, of the server and of teams.
///
/// A [DeliveryPolicy] lists only the receiver and first time of the steps to fixed receivers. The
/// steps here are complete, and take precedence.
///
/// @param defaultSteps for the receivers that `steps` lacks
/// @param steps by receiver, and by each of the [Addresses]
/// @param teamPolicies by receiver
/// @param schedules by name
/// @param heartbeats by name
/// @param owners the teams of receivers
public record OnCallConfig(
    Optional<List<Step>> defaultSteps,
    Map<String, List<Step>> steps,
    Map<String, TeamPolicy> teamPolicies,
    Map<String, Schedule> schedules,
    Map<String, Heartbeat> heartbeats,
    Map<String, Scope> owners) {
  /// Adds nothing to the delivery policies.
  public static final OnCallConfig NONE =
      new OnCallConfig(Optional.empty(), Map.of(), Map.of(), Map.of(), Map.of());

  public OnCallConfig {
    steps = Map.copyOf(steps);
    teamPolicies = Map.copyOf(teamPolicies);
    schedules = Map.copyOf(schedules);
    heartbeats = Map.copyOf(heartbeats);
    owners = Map.copyOf(owners);
  }

  /// The sections of one file.
  public OnCallConfig(
      Optional<List<Step>> defaultSteps,
      Map<String, List<Step>> steps,
      Map<String, TeamPolicy> teamPolicies,
      Map<String, Schedule> schedules,
      Map<String, Heartbeat> heartbeats) {
    this(defaultSteps, steps, teamPolicies, schedules, heartbeats, Map.of());
  }

  /// The steps of a receiver.
  public List<Step> stepsOf(String receiver, DeliveryPolicies terms) {
    List<Step> own = steps.get(receiver);
    if (own != null) {
      return own;
    }
    // A default step to a receiver is not meant for that receiver's own alerts.
    var self = new Step.ToReceiver(receiver);
    List<Step> inherited =
        defaultSteps.orElseGet(() ->
            terms.of(receiver).escalations().stream()
                .map(step ->
                    new Step(new Step.ToReceiver(step.receiver()), step.after(), Optional.empty()))
                .toList());
    return inherited.isEmpty()
        ? inherited
        : inherited.stream().filter(step -> !step.target().equals(self)).toList();
  }

  private Stream<Step> allSteps() {
    return Stream.concat(defaultSteps.stream(), steps.values().stream()).flatMap(List::stream);
  }

  /// The people of all schedules and steps. One may appear several times.
  public Stream<Person> people() {
    return Stream.concat(
        schedules.values().stream().flatMap(schedule -> schedule.people().values().stream()),
        allSteps()
            .flatMap(step ->
                step.target() instanceof Step.ToPerson(var person)
                    ? Stream.of(person)
                    : Stream.empty()));
  }

  /// The filters of all steps and contacts that have one.
  public Stream<StepFilter> filters() {
    return Stream.concat(
            allSteps().map(Step::filter),
            people().flatMap(person -> person.contacts().stream()).map(Person.Contact::filter))
        .filter(filter -> !filter.equals(StepFilter.NONE));
  }

  /// By receiver, the person whom it reaches. One that several people share is left out.
  public Map<String, String> peopleByReceiver() {
    var people = new HashMap<String, String>();
    var shared = new HashSet<String>();
    for (Person person : people().toList()) {
      for (Person.Contact contact : person.contacts()) {
        if (!people.computeIfAbsent(contact.receiver(), _ -> person.name()).equals(person.name())) {
          shared.add(contact.receiver());
        }
      }
    }
    people.keySet().removeAll(shared);
    return people;
  }

  /// Adds the sections of teams. Their names have a prefix, which the server's cannot have.
  public OnCallConfig with(List<OnCallConfig> teams) {
    var allSteps = new HashMap<>(steps);
    var allPolicies = new HashMap<>(teamPolicies);
    var allSchedules = new HashMap<>(schedules);
    var allHeartbeats = new HashMap<>(heartbeats);
    for (OnCallConfig team : teams) {
      allHeartbeats.putAll(team.heartbeats);
      allSteps.putAll(team.steps);
      allPolicies.putAll(team.teamPolicies);
      allSchedules.putAll(team.schedules);
    }
    return new OnCallConfig(defaultSteps, allSteps, allPolicies, allSchedules, allHeartbeats);
  }

  /// The same with the teams of receivers.
  public OnCallConfig ownedBy(Map<String, Scope> teams) {
    return new OnCallConfig(defaultSteps, steps, teamPolicies, schedules, heartbeats, teams);
  }

  /// The server's delivery policies, with those of teams added.
  public DeliveryPolicies addTeamPolicies(DeliveryPolicies server) {
    var all = new HashMap<>(server.byReceiver());
    teamPolicies.forEach((receiver, policy) -> all.put(receiver, policy.over(server.standard())));
    return new DeliveryPolicies(server.standard(), all);
  }
}
