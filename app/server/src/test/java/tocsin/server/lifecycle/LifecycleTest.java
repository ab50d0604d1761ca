package tocsin.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class LifecycleTest {
  private final ArrayList<String> closed = new ArrayList<>();

  @Test
  void componentsCloseInReverseOrder() {
    try (var lifecycle = new Lifecycle()) {
      lifecycle.opened("a", () -> closed.add("a"));
      lifecycle.opened("b", () -> closed.add("b"));
    }
    assertThat(closed).containsExactly("b", "a");
  }

  @Test
  void aComponentThatOpensDuringOrAfterTheCloseIsClosedToo() {
    var lifecycle = new Lifecycle();
    lifecycle.opened("a", () -> lifecycle.opened("during", () -> closed.add("during")));
    lifecycle.close();
    lifecycle.opened("after", () -> closed.add("after"));
    assertThat(closed).containsExactly("during", "after");
  }

  @Test
  void thePartsOfAKindAreKnown() {
    try (var lifecycle = new Lifecycle()) {
      lifecycle.opened("other", () -> closed.add("other"));
      var first = lifecycle.opened("first", new Part());
      var second = lifecycle.opened("second", new Part());
      assertThat(lifecycle.open(Part.class)).containsExactly(first, second);
    }
  }

  private static final class Part implements AutoCloseable {
    @Override
    public void close() {}
  }

  @Test
  void aFailingCloseDoesNotStopTheOthers() {
    var lifecycle = new Lifecycle();
    lifecycle.opened("a", () -> closed.add("a"));
    lifecycle.opened(
        "b",
        () -> {
          throw new IllegalStateException("b is stuck");
        });
    assertThatThrownBy(lifecycle::close).hasRootCauseMessage("b is stuck");
    lifecycle.close();
    assertThat(closed).containsExactly("a");
  }

  @Test
  void aNestedLifecycleClosesAtItsOwnPosition() {
    try (var outer = new Lifecycle()) {
      outer.opened("a", () -> closed.add("a"));
      Lifecycle inner = outer.opened("inner", new Lifecycle());
      outer.opened("c", () -> closed.add("c"));
      inner.opened("b", () -> closed.add("b"));
    }
    assertThat(closed).containsExactly("c", "b", "a");
  }
}
