package tocsin.server.notebooks;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import tocsin.labels.Scope;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.server.notebooks.NotebookStore.Outcome;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class NotebookStoreTest {
  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(1));
  private final NotebookStore a = new NotebookStore(network.start("a"), loop, "a");
  private final NotebookStore b = new NotebookStore(network.start("b"), loop, "b");

  private static Optional<Notebook> notebook(String title, int cells, String text) {
    return Optional.of(
        new Notebook(
            title,
            "1h",
            "",
            "",
            "",
            "",
            Collections.nCopies(cells, new Notebook.Cell(Notebook.CellKind.TEXT, text))));
  }

  private static Optional<Notebook> notebook(String title) {
    return notebook(title, 1, "text");
  }

  private <T> T await(CompletableFuture<T> future) {
    loop.advance(Duration.ofSeconds(1));
    return future.resultNow();
  }

  private Outcome save(NotebookStore store, Optional<Notebook> notebook) {
    return await(store.write("n", await(store.get("n")).version(), notebook, ""));
  }

  private List<String> titles(NotebookStore store) {
    return await(store.get("n")).revisions().stream()
        .map(each -> each.notebook().orElseThrow().title())
        .toList();
  }

  @Test
  void aScopeIsReplicatedWithItsNotebookAndHasItsOwnLimit() {
    var scope = Optional.of(new Scope("team", List.of("a&b", "ü +%")));
    for (int i = 0; i < NotebookStore.MAX_PER_SCOPE; i++) {
      await(a.write(new NotebookKey("n" + i, scope).text(), "", notebook("t"), ""));
    }

    assertThat(await(b.keys("n1"))).containsExactly(new NotebookKey("n1", scope));
    assertThat(await(b.write(new NotebookKey("more", scope).text(), "", notebook("t"), "")))
        .asString()
        .contains("The limit of 100 notebooks for team=~");
    assertThat(save(b, notebook("of nobody"))).isInstanceOf(Outcome.Written.class);
    assertThat(await(a.keys("n"))).containsExactly(new NotebookKey("n", Optional.empty()));
  }

  @Test
  void refusesWritesThatAreBasedOnAnOldVersion() {
    save(a, notebook("first"));
    String old = await(b.get("n")).version();
    save(a, notebook("second"));
    assertThat(await(b.write("n", old, notebook("third"), "")))
        .isInstanceOf(Outcome.Conflict.class);
    assertThat(await(b.write("n", old, Optional.empty(), ""))).isInstanceOf(Outcome.Conflict.class);
    assertThat(titles(b)).containsExactly("second");
  }

  @Test
  void keepsSavesFromBothSidesOfAPartitionUntilTheyAreMerged() {
    save(a, notebook("first"));
    network.cutOff("b", true);
    save(a, notebook("left"));
    save(b, notebook("right"));
    network.cutOff("b", false);
    assertThat(titles(a)).containsExactly("right", "left").isEqualTo(titles(b));
    save(a, notebook("merged"));
    assertThat(titles(b)).containsExactly("merged");
  }

  @Test
  void aSaveSurvivesAConcurrentDeletion() {
    save(a, notebook("first"));
    network.cutOff("b", true);
    save(a, notebook("edited"));
    save(b, Optional.empty());
    network.cutOff("b", false);
    assertThat(titles(b)).containsExactly("edited");
    save(b, Optional.empty());
    assertThat(await(a.list())).isEmpty();
  }

  @Test
  void limitsSizeAndCount() {
    assertThat(save(a, notebook("t", 101, "x")).toString()).contains("100 cells");
    assertThat(save(a, notebook("t", 1, "é".repeat(40_000))).toString()).contains("64 KiB");
    save(a, notebook("first"));
    for (int i = 1; i < NotebookStore.MAX_NOTEBOOKS; i++) {
      await(a.write("n" + i, "", notebook("t"), ""));
    }
    assertThat(await(a.write("extra", "", notebook("t"), "")).toString()).contains("500 notebooks");
    assertThat(save(a, notebook("edited"))).isEqualTo(new Outcome.Written());
    save(a, Optional.empty());
    assertThat(await(a.write("extra", "", notebook("t"), ""))).isEqualTo(new Outcome.Written());
  }

  @Test
  void mergeIsCommutativeAssociativeAndIdempotent() {
    forAll(
        300,
        several(4, draw -> entry(draw.random())),
        entries -> {
          var schema = NotebookSchema.MAP;
          var x = schema.merge(entries.get(0), entries.get(1));
          var y = entries.get(2);
          var z = entries.get(3);
          assertThat(schema.merge(x, y)).isEqualTo(schema.merge(y, x));
          assertThat(schema.merge(schema.merge(x, y), z))
              .isEqualTo(schema.merge(x, schema.merge(y, z)));
          assertThat(schema.merge(x, x)).isEqualTo(x);
          assertThat(schema.values().decode(schema.values().encode(x.value())))
              .isEqualTo(x.value());
        });
  }

  private static Versioned<List<Revision>> entry(RandomGenerator random) {
    var revision =
        new Revision(
            Map.of("a", random.nextLong(3), "m" + random.nextInt(2), random.nextLong(3)),
            "",
            Instant.ofEpochSecond(random.nextInt(2)),
            random.nextInt(4) > 0 ? notebook("t" + random.nextInt(2)) : Optional.empty());
    return new Versioned<>(List.of(revision), Stamp.of(random.nextInt(3), 0, "a"));
  }
}
