package tocsin.server.adapters;

import java.util.List;
import tocsin.loop.LoopThread;
import tocsin.server.forms.Submissions;
import tocsin.server.http.EndedSessions;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.sessions.ReplicatedSessions;

/// Connects the console's notebooks, ended sessions and sent forms to the mesh.
///
/// @param loops all event loops of the process
public record ConsolePart(
    NotebookStore notebooks,
    EndedSessions endedSessions,
    Submissions submissions,
    List<LoopThread> loops) {
  private static final int LOOP_LIMIT = 10_000;

  public static ConsolePart open(Member member, Lifecycle lifecycle) {
    MeshPart mesh = member.mesh();
    LoopThread loop =
        lifecycle.opened("notebook loop", new LoopThread("notebooks", LOOP_LIMIT, member.clock()));
    return new ConsolePart(
        loop.ask(() -> new NotebookStore(mesh.replication(), loop, mesh.self())).join(),
        loop.ask(() -> new ReplicatedSessions(mesh, loop)).join(),
        loop.ask(() -> new Submissions(mesh.replication(), loop)).join(),
        lifecycle.open(LoopThread.class));
  }
}
