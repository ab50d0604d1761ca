package tocsin.server.ui.status;

import tocsin.oncall.internal.DeadEnd;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.api.tocsin.RuleStatusService;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.Banner.Notice;
import tocsin.server.ui.page.Phrases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The banner's checks of receivers, rules, configuration and cluster.
public record HealthChecks(
        OutboxService outbox,
        RuleStatusService rules,
        Build build,
        Supplier<ClusterOverview> cluster) {
    public List<Banner.Check> all() {
        return List.of(
                new Banner.Confined(this::failedPages),
                new Banner.Confined(this::deadEnds),
                new Banner.Confined(this::failingReceivers),
                new Banner.Confined(this::failingRules),
                this::failedReload,
                this::invalidRuleFiles,
                this::inconsistentCluster,
                this::lowMemory);
    }

    private Optional<Notice> failedPages() throws InterruptedException {
        List<String> names = outbox.failedPages().keySet().stream().sorted().toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Notice.critical(
                                "Paging has failed for "
                                        + Phrases.list(names)
                                        + ": no step or fallback reaches anybody",
                                "receivers"));
    }

    private Optional<Notice> deadEnds() {
        List<DeadEnd> all = outbox.deadEnds();
        String others = all.size() > 1 ? " (and " + (all.size() - 1) + " more)" : "";
        return all.stream()
                .findFirst()
                .map(first -> Notice.warning("Dead end: " + first.text() + others, "receivers"));
    }

    /// Outbox entries count too, because another member may be the one that fails to deliver.
    private Optional<Notice> failingReceivers() throws InterruptedException {
        Stream<String> local =
                outbox.destinations().stream()
                        .filter(each -> each.health().failures() > 0)
                        .map(each -> each.place().receiver());
        Stream<String> undelivered =
                outbox.letters().stream()
                        .filter(each -> each.letter().attempts() > 0)
                        .map(each -> each.key().receiver());
        Set<String> failing = Stream.concat(local, undelivered).collect(Collectors.toSet());
        return failing(
                "receiver",
                outbox.receivers().stream()
                        .map(each -> each.name())
                        .filter(failing::contains)
                        .toList(),
                "receivers");
    }

    private Optional<Notice> failingRules() throws InterruptedException {
        List<String> names =
                rules.groups().stream()
                        .flatMap(group -> group.rules().stream())
                        .filter(rule -> rule.health().equals("err"))
                        .map(rule -> rule.spec().name())
                        .toList();
        return failing("rule", names, "rules?state=unhealthy");
    }

    private Optional<Notice> invalidRuleFiles() {
        return failing(
                "rule file",
                rules.quarantined().stream().map(each -> each.file()).toList(),
                "rules");
    }

    private Optional<Notice> lowMemory() {
        return build.overload().get().stream()
                .findFirst()
                .map(problem -> Notice.warning(problem, "status"));
    }

    private Optional<Notice> failedReload() {
        return build.refused()
                .get()
                .map(_ -> Notice.critical("Configuration reload failed", "status"));
    }

    private Optional<Notice> inconsistentCluster() {
        ClusterOverview overview = cluster.get();
        if (overview.status().equals("settling")) {
            return Optional.of(
                    Notice.warning("This member is still joining the cluster", "cluster"));
        }
        return overview.rulesDiffer() || overview.routingDiffers()
                ? Optional.of(
                        Notice.warning(
                                "Cluster degraded: members have different configurations",
                                "cluster"))
                : Optional.empty();
    }

    private static Optional<Notice> failing(String noun, List<String> names, String href) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Notice.critical(
                                Phrases.count(names.size(), noun)
                                        + " failing: "
                                        + Phrases.list(names),
                                href));
    }
}
