package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.outbox.DeliveryPolicy;

/// Turns the steps of a receiver into a [Chain]. It keeps no state, so all members agree.
///
/// A step to a schedule follows the handoffs: its people are those who are on call now, and each
/// one's contacts count from when the step reached that person. A step to the next person chooses
/// once, when it is due. Otherwise a handoff would page the person whose shift has just ended.
///
/// Nobody waits for what has failed. A person's next contact takes the time of the failed one, then
/// the schedule's fallback does, and then the next step. So each `add` method returns the time of
/// its last page if all its pages have failed, and nothing while somebody may be reached.
///
/// A step that does not apply to the alert, by [StepChoice], is left out and is no failure. But an
/// urgent alert that is left with no contact of a person, or with no step at all, has failed there.
final class Paging {
  /// Beyond either bound, the steps of a further receiver count as failed.
  static final int MAX_DEPTH = 5;

  private static final int MAX_PAGES = 1_000;

  private final ReceiverGraph reach;
  private final StepChoice choice;
  private final Instant now;
  private final Deliveries deliveries;
  private final List<Page> pages = new ArrayList<>();
  private final Set<String> schedules = new HashSet<>();
  private final TreeSet<Instant> changes = new TreeSet<>();

  /// The receivers whose steps are being added. A page that leads back to one reaches nobody.
  private final Set<String> path = new HashSet<>();

  private Paging(StepChoice choice, Instant now, Deliveries deliveries) {
    this.reach = choice.reach();
    this.choice = choice;
    this.now = now;
    this.deliveries = deliveries;
  }

  static Chain chain(
      StepChoice choice, String receiver, Instant start, Instant now, Deliveries deliveries) {
    var paging = new Paging(choice, now, deliveries);
    Optional<Instant> failed = paging.addAll(receiver, start);
    paging.pages.sort(Comparator.comparing(Page::first));
    return new Chain(
        paging.pages,
        failed.filter(at -> !at.isAfter(now)).isPresent(),
        paging.schedules,
        Optional.ofNullable(paging.changes.higher(now)));
  }

  private Optional<Instant> addAll(String receiver, Instant start) {
    path.add(receiver);
    Optional<Instant> failed = Optional.empty();
    if (!reach.isEmpty(receiver)) {
      failed = add(new Page(receiver, start, Optional.empty(), new Page.Routed()));
    }
    // Steps are for when its own integrations, such as a chat, are not enough.
    if (!reach.steps(receiver).isEmpty()) {
      failed = addSteps(receiver, start, reach.isEmpty(receiver) ? nothingApplies(start) : failed);
    }
    var results = new ArrayList<>(List.of(failed));
    for (Page page : List.copyOf(pages)) {
      Optional<Instant> since =
          page.first().isAfter(now)
              ? Optional.empty()
              : deliveries.pendingSince(page.receiver(), page.first());
      if (since.isPresent() || (failed.isPresent() && !(page.cause() instanceof Page.Routed))) {
        var fallbacks = new LinkedHashSet<DeliveryPolicy.Fallback>();
        reach.fallback(page.receiver()).ifPresent(fallbacks::add);
        reach.fallback(receiver).ifPresent(fallbacks::add);
        fallbacks.removeIf(to -> to.receiver().equals(page.receiver()));
        fallbacks.forEach(to -> results.add(addFallback(to, page, since.orElse(page.first()))));
      }
    }
    return all(results);
  }

  /// The outbox's fallback. One that has been notified since the covered page gets no repeat.
  private Optional<Instant> addFallback(
      DeliveryPolicy.Fallback to, Page covered, Instant pendingSince) {
    int known = pages.size();
    Optional<Instant> failed =
        add(
            new Page(
                to.receiver(),
                pendingSince.plus(to.after()),
                Optional.empty(),
                new Page.Overdue(covered.receiver(), to.after())));
    pages.subList(known, pages.size()).replaceAll(page -> page.servedFrom(covered.first()));
    return failed;
  }

  private Optional<Instant> nothingApplies(Instant at) {
    return choice.isUrgent() ? Optional.of(at) : Optional.empty();
  }

  /// @param otherwise the result if no step applies
  private Optional<Instant> addSteps(
      String receiver, Instant reached, Optional<Instant> otherwise) {
    List<Step> steps = reach.steps(receiver);
    Instant start = choice.start(steps, reached, path.size());
    var results = new ArrayList<Optional<Instant>>();
    TreeMap<Duration, List<Step>> byDelay =
        steps.stream()
            .collect(Collectors.groupingBy(Step::after, TreeMap::new, Collectors.toList()));
    byDelay.forEach((after, together) -> {
      Instant planned = start.plus(after);
      Optional<Instant> early =
          results.isEmpty() ? Optional.empty() : results.getLast().filter(planned::isAfter);
      Page.Cause cause = early.isPresent() ? new Page.Early() : new Page.Named(after);
      var own = new ArrayList<Optional<Instant>>();
      for (Step step : together) {
        taken(step.filter(), early, planned)
            .ifPresent(due -> own.add(whileOpen(step.filter(), () -> addStep(step, due, cause))));
      }
      if (!own.isEmpty()) {
        results.add(all(own));
      }
    });
    return results.isEmpty() ? otherwise : all(results);
  }

  /// A step that is closed at the earlier time that a failure gives it may be open at its own.
  private Optional<Instant> taken(StepFilter filter, Optional<Instant> early, Instant planned) {
    return early.flatMap(at -> choice.taken(filter, at)).or(() -> choice.taken(filter, planned));
  }

  /// Leaves out the pages that would be repeated, or first sent, after their step has closed. An
  /// urgent alert keeps those that were due before, until they are delivered.
  private Optional<Instant> whileOpen(StepFilter filter, Supplier<Optional<Instant>> adding) {
    int known = pages.size();
    Optional<Instant> failed = adding.get();
    if (!choice.isOpen(filter, now)) {
      filter.opens(reach.intervals(), now).ifPresent(changes::add);
      pages
          .subList(known, pages.size())
          .removeIf(page ->
              !page.first().isAfter(now)
                  && (!choice.isUrgent() || deliveries.wasSent(page.receiver(), page.first())));
    }
    return failed;
  }

  private Optional<Instant> addStep(Step step, Instant due, Page.Cause ifNamed) {
    return switch (step.target()) {
      case Step.ToReceiver(var name) -> add(new Page(name, due, step.every(), ifNamed));
      case Step.ToPerson(var person) ->
          addPerson(person, due, step.every(), new Page.Personal(person.name()));
      case Step.ToSchedule(var name, boolean next) ->
          reach.roster(name).flatMap(roster -> addSchedule(roster, next, due, step.every()));
    };
  }

  private Optional<Instant> addSchedule(
      Roster roster, boolean next, Instant due, Optional<Duration> every) {
    String schedule = roster.schedule().name();
    String fallback = roster.schedule().fallback();
    if (schedules.add(schedule)) {
      roster.nextBoundary(now).ifPresent(changes::add);
    }
    Instant at = next || due.isAfter(now) ? due : now;
    var onCall = roster.at(at);
    List<String> people = next ? roster.backup(due) : List.copyOf(onCall.keySet());
    if (people.isEmpty()) {
      Instant since = roster.since(due, at, Set::isEmpty);
      return add(new Page(fallback, since, every, new Page.Nobody(schedule, next)));
    }
    var results = new ArrayList<Optional<Instant>>();
    for (String name : people) {
      Instant reached = roster.since(due, at, names -> names.contains(name));
      Shift.Source source = onCall.get(name);
      Page.Cause cause =
          source == null ? new Page.Next(schedule, name) : new Page.OnCall(schedule, name, source);
      Optional<Person> person = roster.person(name);
      if (!choice.isUrgent() && person.isPresent() && !choice.reaches(person.get(), reached)) {
        continue;
      }
      results.add(
          person.isPresent()
              ? addPerson(person.get(), reached, every, cause)
              : add(new Page(fallback, reached, every, new Page.Unknown(schedule, name))));
    }
    return all(results)
        .flatMap(failed ->
            add(new Page(fallback, failed, every, new Page.Unreachable(schedule, people))));
  }

  private Optional<Instant> addPerson(
      Person person, Instant reached, Optional<Duration> every, Page.Cause cause) {
    Instant start = choice.start(person, reached);
    var results = new ArrayList<Optional<Instant>>();
    Optional<Instant> failed = Optional.empty();
    for (Person.Contact contact : person.contacts()) {
      Optional<Instant> first = taken(contact.filter(), failed, start.plus(contact.after()));
      if (first.isPresent()) {
        var page =
            new Page(contact.receiver(), first.get(), contact.every().or(() -> every), cause);
        failed = whileOpen(contact.filter(), () -> add(page));
        results.add(failed);
      }
    }
    return results.isEmpty() ? nothingApplies(reached) : all(results);
  }

  private Optional<Instant> add(Page page) {
    String receiver = page.receiver();
    if (reach.delegates(receiver)
        && path.size() <= MAX_DEPTH
        && pages.size() < MAX_PAGES
        && path.add(receiver)) {
      int known = pages.size();
      Optional<Instant> failed = addSteps(receiver, page.first(), nothingApplies(page.first()));
      pages.subList(known, pages.size()).replaceAll(each -> each.orEvery(page.every()));
      path.remove(receiver);
      return failed;
    }
    pages.add(page);
    if (reach.isEmpty(receiver)) {
      return Optional.of(page.first());
    }
    Optional<Instant> from =
        page.first().isAfter(now)
            ? Optional.empty()
            : deliveries.failedFrom(receiver, page.first());
    from.ifPresent(changes::add);
    return from.filter(at -> !at.isAfter(now)).map(_ -> page.first());
  }

  private static Optional<Instant> all(List<Optional<Instant>> results) {
    return results.contains(Optional.empty())
        ? Optional.empty()
        : results.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
  }
}
