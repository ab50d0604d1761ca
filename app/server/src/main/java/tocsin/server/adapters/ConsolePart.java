package tocsin.server.adapters;

import tocsin.loop.LoopThread;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.shadow.MemberModes;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.Banner.Notice;
import tocsin.server.ui.page.Phrases;

import java.util.List;
import java.util.Optional;

/// Connects the console to the mesh: the notebook store, and the cluster's health for the banner.
public record ConsolePart(NotebookStore notebooks, MeshPart mesh, MemberModes modes) {
    private static final int LOOP_LIMIT = 10_000;

    public static ConsolePart open(MeshPart mesh, MemberModes modes, Lifecycle lifecycle) {
        LoopThread loop =
                lifecycle.opened("notebook loop", new LoopThread("notebooks", LOOP_LIMIT));
        return new ConsolePart(
                loop.ask(() -> new NotebookStore(mesh.replication(), loop, mesh.self())).join(),
                mesh,
                modes);
    }

    public List<Banner.Check> checks() {
        return List.of(this::unreachablePeers, this::failingDisk, this::mixedModes);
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

    private Optional<Notice> mixedModes() {
        return modes.mix().map(text -> Notice.warning(text, "cluster"));
    }
}
