package tocsin.notify;

import tocsin.cluster.RendezvousHash;
import tocsin.nflog.LogKey;
import tocsin.outbox.Terms;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Whether it is this member's turn to tell, or why it waits.
///
/// A member that sees half of the others or fewer cannot know what those tell whom it does not see.
/// For a receiver that would rather be told late than twice it holds back for a while
/// (`minority_hold`), in which either the others come into sight again, with their notification
/// log, or the while is over and it tells all the same.
record Turn(Surroundings with, LogKey key, Terms terms) {
    /// What each member leaves the one before it when all were waiting for the same: until a claim
    /// has come round, two that claim at once do not know of each other.
    private static final Duration HEAD_START = Duration.ofMillis(250);

    /// What one is left that may not tell: it begins at this moment, as all do after a power cut,
    /// and what a program says that has only just started is slow to come round; or its routes are
    /// others, which need not mean this group.
    private static final Duration UNSURE = Duration.ofSeconds(5);

    /// How long a member may need to hear what one that has just come into sight knows. The mesh
    /// says when it is done, also when it gives up; this is longer than that.
    private static final Duration HEARING = Duration.ofSeconds(6);

    /// Something to wait for.
    ///
    /// @param span after which to look again
    record Wait(String why, Duration span) {}

    /// In one order for all integrations of a group: while members know different ones, each means
    /// others by an index, and would take for told what another has told somebody else.
    private int rankAmong(List<String> members) {
        return RendezvousHash.rank(members, with.peers().self(), key.group());
    }

    /// How long the members before this one are given to tell.
    private Duration given() {
        int telling = rankAmong(with.peers().telling());
        int unsure = rankAmong(with.peers().live()) - telling;
        return with.peerStep().multipliedBy(telling).plus(UNSURE.multipliedBy(unsure));
    }

    /// How long they are given to claim when the one who was at it is gone, or gave up.
    Duration headStart() {
        return HEAD_START.multipliedBy(rankAmong(with.peers().live()));
    }

    /// Until when it is tried. A member whose turn comes late has as long as one that is first.
    Instant deadline(Effort effort) {
        return effort.since().plus(terms.deadline()).plus(given());
    }

    /// What it waits for now, if it is not its turn.
    Optional<Wait> wait(Effort effort, Instant now) {
        if (!with.peers().isInformed()) {
            return Optional.of(
                    new Wait("a member came into sight and may have told it already", HEARING));
        }
        Duration first = given().minus(Duration.between(effort.since(), now));
        if (effort.attempts() == 0 && first.isPositive()) {
            return Optional.of(new Wait("other members are first in line", first));
        }
        return with.claims()
                .binding(key, now)
                .map(claim ->
                        new Wait(
                                claim.holder() + " is at it",
                                Duration.between(now, claim.until()).plus(headStart())))
                .or(() -> with.peers().isInMajority() ? Optional.empty() : hold(effort, now));
    }

    /// For how long to hold back because others may be telling the same unseen.
    Optional<Wait> hold(Effort effort, Instant now) {
        Instant until = effort.since().plus(terms.minorityHold());
        if (!until.isAfter(now)) {
            return Optional.empty();
        }
        if (effort.isFirstHold()) {
            with.metrics().heldInMinority(key.integration());
        }
        return Optional.of(
                new Wait(
                        "this member sees no majority of the members, and others may be telling"
                                + " it; told at the latest at "
                                + until
                                + " (minority_hold)",
                        Duration.between(now, until)));
    }
}
