package tocsin.server.ui.page;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.server.http.RequestScope;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// The notices at the top of every page. They are cached, so their cost does not grow with the
/// number of open pages.
public final class Banner {
    private static final Logger LOG = LoggerFactory.getLogger(Banner.class);
    private static final Duration MAX_AGE = Duration.ofSeconds(2);

    private final Supplier<Instant> clock;
    private final PerScope<Cached> withServer;
    private final PerScope<Cached> withoutServer;

    public Banner(List<Check> checks, Supplier<Instant> clock) {
        this.clock = clock;
        List<Check> all = List.copyOf(checks);
        List<Check> confined = all.stream().filter(Confined.class::isInstance).toList();
        withServer = new PerScope<>(() -> new Cached(all));
        withoutServer = new PerScope<>(() -> new Cached(confined));
    }

    /// One item of the banner.
    ///
    /// @param level `critical`, `warning` or `info`
    /// @param href the page with details, relative to the root
    public record Notice(String level, String text, String href) {
        public static Notice critical(String text, String href) {
            return new Notice("critical", text, href);
        }

        public static Notice warning(String text, String href) {
            return new Notice("warning", text, href);
        }
    }

    /// The notices of one page. A phone shows only the first, and the number of the others.
    record Notices(List<Notice> all) {
        String others() {
            return all.size() > 1 ? (all.size() - 1) + " more" : "";
        }
    }

    /// Reports one condition, or nothing while all is well.
    @FunctionalInterface
    public interface Check {
        Optional<Notice> run() throws InterruptedException;
    }

    /// A check that reads only what is in the current scope. Users with a scope see no other.
    public record Confined(Check check) implements Check {
        @Override
        public Optional<Notice> run() throws InterruptedException {
            return check.run();
        }
    }

    /// The notices for the current request: critical ones first, then in the order of the checks.
    ///
    /// @param unconfined whether the user may see everything, even if the page shows one team
    List<Notice> notices(boolean unconfined) {
        return (unconfined ? withServer : withoutServer).of(RequestScope.current()).notices();
    }

    private final class Cached {
        private final List<Check> checks;
        private final ReentrantLock refreshing = new ReentrantLock();
        private Instant refreshedAt = Instant.EPOCH;
        private volatile List<Notice> notices = List.of();

        Cached(List<Check> checks) {
            this.checks = checks;
        }

        /// Returns the previous notices while another request is refreshing them.
        List<Notice> notices() {
            if (refreshing.tryLock()) {
                try {
                    if (Duration.between(refreshedAt, clock.get()).abs().compareTo(MAX_AGE) >= 0) {
                        notices =
                                checks.stream()
                                        .flatMap(check -> run(check).stream())
                                        .distinct()
                                        .sorted(
                                                Comparator.comparing(notice ->
                                                        !notice.level().equals("critical")))
                                        .toList();
                        refreshedAt = clock.get();
                    }
                } finally {
                    refreshing.unlock();
                }
            }
            return notices;
        }
    }

    private static Optional<Notice> run(Check check) {
        try {
            return check.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.atWarn().addKeyValue("err", e).log("A health check for the console failed");
            return Optional.of(Notice.warning("A health check failed; see the log", "status"));
        }
    }
}
