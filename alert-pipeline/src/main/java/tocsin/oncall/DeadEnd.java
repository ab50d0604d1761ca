package tocsin.oncall;

import static tocsin.labels.Quoting.quote;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import tocsin.problem.ProblemSettings;

/// A part of the configuration that is meant to notify somebody, and cannot.
///
/// @param receiver the one that lacks an integration
public record DeadEnd(String receiver, String text) {
  /// The usual names of receivers that discard alerts on purpose.
  private static final Pattern DISCARDS_ON_PURPOSE =
      Pattern.compile("null|black.?hole|discard|drop|ignore", Pattern.CASE_INSENSITIVE);

  /// The dead ends of a configuration.
  ///
  /// @param routed the receivers that routes name
  public static List<DeadEnd> of(
      ReceiverGraph reach, Set<String> routed, ProblemSettings problems) {
    var found = new LinkedHashSet<DeadEnd>();
    BiConsumer<String, String> check =
        (receiver, use) -> {
          if (reach.delegates(receiver) ? reach.discards(receiver) : reach.isEmpty(receiver)) {
            found.add(
                new DeadEnd(
                    receiver,
                    "receiver %s reaches no integration, but is %s"
                        .formatted(quote(receiver), use)));
          }
        };
    // A last resort that only serves to stop `Watchdog` may be empty.
    problems
        .lastResort()
        .filter(name ->
            !reach.names().contains(name) || (reach.discards(name) && !problems.stopWatchdog()))
        .ifPresent(name ->
            found.add(
                new DeadEnd(
                    name,
                    "receiver %s reaches no integration, but is the last resort"
                        .formatted(quote(name)))));
    var paged = new HashSet<String>();
    var used = new TreeSet<>(routed);
    used.addAll(reach.othersOfAll(routed));
    for (String name : used) {
      reach.fallback(name).ifPresent(to -> check.accept(to.receiver(), "a fallback in outbox"));
      for (Step step : reach.steps(name)) {
        switch (step.target()) {
          case Step.ToReceiver(var to) -> check.accept(to, "an escalation step");
          case Step.ToPerson(var person) ->
              person
                  .contacts()
                  .forEach(
                      to -> check.accept(to.receiver(), "a way to notify " + quote(person.name())));
          case Step.ToSchedule(var schedule, _) -> paged.add(schedule);
        }
      }
    }
    for (Schedule schedule : reach.schedules()) {
      check.accept(schedule.fallback(), "the fallback of schedule " + quote(schedule.name()));
      new TreeMap<>(schedule.people())
          .forEach((name, person) ->
              person
                  .contacts()
                  .forEach(to -> check.accept(to.receiver(), "a way to notify " + quote(name))));
      if (!paged.contains(schedule.name())) {
        found.addAll(withoutSteps(reach, routed, schedule));
      }
    }
    return List.copyOf(found);
  }

  /// Each alone can be intended: a schedule for templates, or a receiver that discards. Together
  /// they suggest that the steps were lost.
  private static List<DeadEnd> withoutSteps(
      ReceiverGraph reach, Set<String> routed, Schedule unused) {
    return routed.stream()
        .filter(name -> reach.scopeOf(name).equals(unused.scope()))
        .filter(name -> reach.discards(name) && !DISCARDS_ON_PURPOSE.matcher(name).find())
        .sorted()
        .map(name ->
            new DeadEnd(
                name,
                "receiver %s discards its alerts, and nothing pages schedule %s; add escalations to outbox.receivers, or name the receiver \"null\""
                    .formatted(quote(name), quote(unused.name()))))
        .toList();
  }
}
