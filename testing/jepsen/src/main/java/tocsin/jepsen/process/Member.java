package tocsin.jepsen.process;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One real member of the product under test.
public final class Member implements AutoCloseable {
  private final Product.Place place;
  private final Path folder;
  private final Optional<WallClock> clock;

  /// One for each version. The first is the current one.
  private final Deque<Running> daemons = new ArrayDeque<>();

  private Volume volume;

  /// Creates a stopped member whose seed peers are `known`.
  Member(Cluster.Plan plan, Product.Place place, List<Product.Place> known) {
    this.place = place;
    this.folder = plan.folder().resolve(place.name());
    this.volume = Volume.plain(this.folder);
    this.clock =
        plan.clocks() ? Optional.of(new WallClock(plan.folder(), place.name())) : Optional.empty();
    daemons.add(daemon(plan, plan.product(), known));
    plan.product().other().ifPresent(other -> daemons.add(daemon(plan, other, known)));
  }

  private Running daemon(Cluster.Plan plan, Product version, List<Product.Place> known) {
    return plan.site()
        .starter()
        .make(
            place,
            plan.folder().resolve(place.name() + ".log"),
            version.command(place, known, folder, plan.config()),
            clock.map(WallClock::environment).orElse(Map.of()));
  }

  public String name() {
    return place.name();
  }

  /// Where it listens.
  public Product.Place place() {
    return place;
  }

  /// The folder of its state.
  public Path folder() {
    return folder;
  }

  public Volume volume() {
    return volume;
  }

  /// Gives it a file system of its own, before it is started.
  public void mount() {
    volume = Volume.mounted(folder);
  }

  public Running daemon() {
    return daemons.getFirst();
  }

  /// Switches a stopped member to the other version.
  public void changeVersion() {
    daemons.addLast(daemons.removeFirst());
  }

  /// Its wall clock, if it was given one that can be set.
  public Optional<WallClock> clock() {
    return clock;
  }

  public URI uri(String path) {
    return URI.create("http://" + place.webAddress() + path);
  }

  /// Starts it, without waiting.
  public void start() {
    daemon().start();
  }

  /// Waits until it is ready. A member that exits is a failure, and not a missed deadline.
  public void awaitReady(Duration deadline) {
    Waiting.until(
        name() + " is ready",
        deadline,
        () -> !daemon().isAlive() || Http.get(uri("/-/ready")).status() == 200);
    if (!daemon().isAlive()) {
      throw new AssertionError(name() + " has ended:\n" + daemon().tail());
    }
  }

  /// The number of members it sees, itself included.
  public int peersSeen() {
    return Http.get(uri("/api/v2/status")).required().json().path("cluster").path("peers").size();
  }

  @Override
  public void close() {
    daemon().close();
    volume.close();
  }
}
