package tocsin.oncall.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Turns the steps of an escalation into pages. It has no state, so all members agree.
///
/// A step to a schedule follows the handoffs: its people are those who are on call now, and each
/// one's contacts count from when the step reached that person. A step to the next person chooses
/// once, when it is due. Otherwise a handoff would page the person whose shift has just ended.
public final class Paging {
    private final Instant now;
    private final BiPredicate<String, Instant> refuses;
    private final List<Page> pages = new ArrayList<>();

    private Paging(Instant now, BiPredicate<String, Instant> refuses) {
        this.now = now;
        this.refuses = refuses;
    }

    /// The pages that are due or will be, unless the people on call change.
    ///
    /// @param start when the escalation started, or will start again
    /// @param refuses whether a receiver that was due at a time cannot be notified, so that nobody
    ///   should wait for it
    public static List<Page> pages(
            List<Step> steps,
            Function<String, Optional<Roster>> rosters,
            Instant start,
            Instant now,
            BiPredicate<String, Instant> refuses) {
        var paging = new Paging(now, refuses);
        for (Step step : steps) {
            Instant due = start.plus(step.after());
            switch (step.target()) {
                case Step.ToReceiver(var name) ->
                        paging.pages.add(
                                new Page(name, due, step.every(), new Page.Named(step.after())));
                case Step.ToSchedule(var name, boolean next) ->
                        rosters.apply(name)
                                .ifPresent(roster -> {
                                    if (next) {
                                        paging.addNext(roster, due, step.every());
                                    } else {
                                        paging.addOnCall(roster, due, step.every());
                                    }
                                });
            }
        }
        return paging.pages;
    }

    private void addOnCall(Roster roster, Instant due, Optional<Duration> every) {
        Schedule schedule = roster.schedule();
        Instant at = due.isAfter(now) ? due : now;
        var people = roster.at(at);
        if (people.isEmpty()) {
            pages.add(
                    new Page(
                            schedule.fallback(),
                            roster.since(due, at, Set::isEmpty),
                            every,
                            new Page.Nobody(schedule.name(), false)));
        }
        people.forEach((name, source) ->
                addPerson(
                        roster,
                        name,
                        roster.since(due, at, onCall -> onCall.contains(name)),
                        every,
                        new Page.OnCall(schedule.name(), name, source)));
    }

    private void addNext(Roster roster, Instant due, Optional<Duration> every) {
        Schedule schedule = roster.schedule();
        List<String> people = roster.next(due);
        if (people.isEmpty()) {
            pages.add(
                    new Page(
                            schedule.fallback(),
                            due,
                            every,
                            new Page.Nobody(schedule.name(), true)));
        }
        people.forEach(
                name -> addPerson(roster, name, due, every, new Page.Next(schedule.name(), name)));
    }

    private void addPerson(
            Roster roster,
            String name,
            Instant reached,
            Optional<Duration> every,
            Page.Cause cause) {
        Optional<Person> person = roster.person(name);
        if (person.isEmpty()) {
            Schedule schedule = roster.schedule();
            pages.add(
                    new Page(
                            schedule.fallback(),
                            reached,
                            every,
                            new Page.Unknown(schedule.name(), name)));
            return;
        }
        Optional<Page> previous = Optional.empty();
        for (Person.Contact contact : person.get().contacts()) {
            Instant first =
                    previous.filter(this::isRefused)
                            .map(Page::first)
                            .orElse(reached.plus(contact.after()));
            var page = new Page(contact.receiver(), first, contact.every().or(() -> every), cause);
            pages.add(page);
            previous = Optional.of(page);
        }
    }

    private boolean isRefused(Page page) {
        return !page.first().isAfter(now) && refuses.test(page.receiver(), page.first());
    }
}
