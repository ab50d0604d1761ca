package tocsin.server.adapters;

import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.sources.SourcesPart;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.shadow.MemberModes;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.Banner.Notice;
import tocsin.server.ui.page.Phrases;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Connects the console to the mesh: the notebook store, and the cluster's health for the banner.
public record ConsolePart(
        NotebookStore notebooks,
        MeshPart mesh,
        MemberModes modes,
        SourcesPart senders,
        BooleanSupplier teamsAreOpen,
        List<LoopThread> loops) {
    private static final int LOOP_LIMIT = 10_000;

    public static ConsolePart open(
            Member member, BooleanSupplier teamsAreOpen, Lifecycle lifecycle) {
        MeshPart mesh = member.mesh();
        LoopThread loop =
                lifecycle.opened(
                        "notebook loop", new LoopThread("notebooks", LOOP_LIMIT, member.clock()));
        return new ConsolePart(
                loop.ask(() -> new NotebookStore(mesh.replication(), loop, mesh.self())).join(),
                mesh,
                member.pipeline().modes(),
                member.sources(),
                teamsAreOpen,
                lifecycle.open(LoopThread.class));
    }

    public List<Banner.Check> checks() {
        return List.of(
                this::unreachablePeers,
                this::failingDisk,
                this::wrongClock,
                this::stalledLoop,
                this::mixedModes,
                this::tooManySources,
                this::seriesWithoutSource,
                this::openTeams);
    }

    private Optional<Notice> openTeams() {
        return teamsAreOpen.getAsBoolean()
                ? Optional.of(
                        Notice.warning(
                                "Without authentication, anyone can silence any team's alerts",
                                "teams"))
                : Optional.empty();
    }

    private Optional<Notice> tooManySources() {
        List<String> sources = senders.overLimit().stream().map(Labels::toString).toList();
        return sources.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Notice.critical(
                                "Rules are not evaluated for "
                                        + Phrases.count(sources.size(), "source")
                                        + " beyond max_sources: "
                                        + Phrases.list(sources),
                                "rules"));
    }

    private Optional<Notice> seriesWithoutSource() {
        return senders.report().problems().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Notice.warning(
                                "Some series belong to no source, or to an uncertain one",
                                "sources"));
    }

    private Optional<Notice> unreachablePeers() {
        int count = mesh.unreachablePeers();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        Notice.warning(
                                "Cluster degraded: "
                                        + Phrases.count(count, "member")
                                        + " unreachable",
                                "cluster"));
    }

    private Optional<Notice> failingDisk() {
        return mesh.diskError()
                .map(error ->
                        Notice.critical("This member cannot write to disk: " + error, "cluster"));
    }

    private Optional<Notice> wrongClock() {
        return mesh.clockProblems().stream()
                .findFirst()
                .map(text -> Notice.warning(text, "cluster"));
    }

    private Optional<Notice> stalledLoop() {
        return StalledLoops.recently(loops).map(text -> Notice.warning(text, "status"));
    }

    private Optional<Notice> mixedModes() {
        return modes.mix().map(text -> Notice.warning(text, "cluster"));
    }
}
