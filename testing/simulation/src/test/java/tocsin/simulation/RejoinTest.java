package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// A member is cut off for longer than the lookback, and returns with old state and without recent
/// samples. Rules and routes are so fast that something happens in every second of its return.
@Tag("long")
final class RejoinTest {
    private static final Duration STEP = Duration.ofSeconds(2);
    private static final int STEPS = 56;

    private static final String ROUTES =
            """
            route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
            inhibit_rules:
              - {source_matchers: [alertname=SiteDown], target_matchers: [alertname=HostDown], equal: [site]}
            receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
            """;
    private static final String RULES =
            """
            groups:
              - name: sites
                interval: 2s
                rules:
                  - {alert: SiteDown, expr: site_down == 1}
                  - {alert: HostDown, expr: host_down == 1, for: 2s}
            """;

    private final List<Judge.Received> received = new ArrayList<>();
    private SimCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {14, 28, 48})
    void itNeitherEndsNorUninhibitsAnIncident(long seed) {
        var random = new SplittableRandom(seed);
        cluster = new SimCluster(random.split(), 3);
        cluster.network.noticeUnevenly(Duration.ofSeconds(1));
        cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", RULES);
        cluster.setup.lookback = Duration.ofSeconds(30);
        cluster.setup.peerTimeout = Duration.ofSeconds(1);
        cluster.setup.notifiers = Judge.Received.into(received, cluster);
        cluster.startAll();
        Instant start = cluster.time.now().plusSeconds(20);
        scrape(start, random);

        String victim = cluster.names().get(random.nextInt(3));
        Instant cut = start.plusMillis(random.nextLong(6_000, 20_000));
        Instant healed = cut.plusSeconds(random.nextInt(50, 64));
        cluster.at(
                cut,
                () -> {
                    cluster.isolate(victim);
                    cluster.outOfService.add(victim);
                });
        cluster.at(healed, cluster::heal);
        // A load balancer may notice before or after the members do.
        cluster.at(healed.plusMillis(random.nextLong(4_000)), cluster.outOfService::clear);
        cluster.time.advance(STEP.multipliedBy(STEPS).plusSeconds(20));

        assertThat(received)
                .as("healed at %s", healed)
                .filteredOn(each -> alertOf(each).labels().get("alertname").equals("HostDown"))
                .isEmpty();
        for (int site = 0; site < SiteOutages.SITES; site++) {
            for (int first = 4 * site;
                    first + SiteOutages.OUTAGE < STEPS;
                    first += SiteOutages.PERIOD) {
                Instant from = start.plus(STEP.multipliedBy(first));
                List<Judge.Received> during =
                        between(from, from.plus(STEP.multipliedBy(SiteOutages.OUTAGE)), site);
                assertThat(during.stream().dropWhile(each -> alertOf(each).start().isBefore(from)))
                        .as(
                                "the outage of site %d from %s; %s healed at %s",
                                site, from, victim, healed)
                        .isNotEmpty()
                        .allMatch(each -> alertOf(each).end().isEmpty(), "firing");
            }
        }
    }

    @ParameterizedTest
    @MethodSource
    @Tag("soak")
    void manySeedsPass(long seed) {
        itNeitherEndsNorUninhibitsAnIncident(seed);
    }

    static LongStream manySeedsPass() {
        long first = Long.getLong("tocsin.seed", 0);
        return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
    }

    private void scrape(Instant start, SplittableRandom random) {
        for (int site = 0; site < SiteOutages.SITES; site++) {
            var sender = new SimSender(cluster, random.split());
            for (int step = -5; step < STEPS; step++) {
                Instant at = start.plus(STEP.multipliedBy(step));
                sender.send(
                        at.plusMillis(random.nextLong(100, 2_000)),
                        SiteOutages.scrape(site, step, at));
            }
        }
    }

    private List<Judge.Received> between(Instant from, Instant to, int site) {
        return received.stream()
                .filter(each -> alertOf(each).labels().get("site").equals("s" + site))
                .filter(each -> each.at().isAfter(from) && each.at().isBefore(to))
                .toList();
    }

    private static Judge.Entry alertOf(Judge.Received notification) {
        return notification.alerts().getFirst();
    }
}
