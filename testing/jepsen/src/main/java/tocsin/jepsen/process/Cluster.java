package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.net.FreePort;

/// A cluster of real members, with optional spares that faults can add.
public final class Cluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int PORT = 9094;

  private final Plan plan;
  private final List<Member> all;
  private volatile List<Member> members;

  /// The settings of a cluster.
  ///
  /// @param spares the number of hosts for members that are added later
  /// @param clocks whether the members' clocks can be set
  /// @param names whether members discover each other by DNS
  public record Plan(
      Product product,
      Site site,
      Path folder,
      Path config,
      int spares,
      boolean clocks,
      boolean names) {}

  private Cluster(Plan plan) {
    this.plan = plan;
    List<Product.Place> places =
        IntStream.range(0, plan.site().hosts().size())
            .mapToObj(i -> place(plan, String.valueOf((char) ('a' + i)), i))
            .toList();
    List<Product.Place> first = places.subList(0, places.size() - plan.spares());
    this.all = places.stream().map(place -> new Member(plan, place, first)).toList();
    this.members = all.subList(0, first.size());
  }

  public static Cluster on(List<Host> hosts, Product product, Path folder, Path config) {
    var site = Site.of(hosts, "127.0.0.1");
    return of(new Plan(product, site, folder, config, 0, false, false));
  }

  /// The members of a plan; none is started yet.
  public static Cluster of(Plan plan) {
    var cluster = new Cluster(plan);
    if (plan.names()) {
      cluster.nameAll();
    }
    return cluster;
  }

  private static Product.Place place(Plan plan, String name, int index) {
    Host host = plan.site().hosts().get(index);
    // Members behind one name need the same port.
    int port = plan.names() ? PORT : FreePort.find();
    return new Product.Place(name, host, FreePort.find(), port, plan.names());
  }

  /// Resolves the cluster's name to all members.
  public void nameAll() {
    name(all.stream().map(member -> member.place().host().address()).toList());
  }

  /// Resolves the cluster's name to these addresses.
  public void name(List<String> addresses) {
    String lines =
        addresses.stream()
            .map(address -> address + " " + Product.NAME + "\n")
            .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
    for (Host host : plan.site().hosts()) {
      host.names().ifPresent(file -> write(file, lines));
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Changes the configuration file, which each member reads when it starts.
  public void reconfigure(String was, String becomes) {
    try {
      write(plan.config(), Files.readString(plan.config()).replace(was, becomes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Starts all and waits until each is ready and sees all others.
  public Cluster start() {
    return start(() -> {});
  }

  /// Like [#start()], and calls `whenReady` as soon as each has reported that it is ready.
  public Cluster start(Runnable whenReady) {
    members.forEach(Member::start);
    awaitWhole(whenReady);
    return this;
  }

  /// Starts the members that do not run, and waits until each is ready and sees all others.
  public void startStopped() {
    members.stream().filter(member -> !member.daemon().isAlive()).forEach(Member::start);
    awaitWhole();
  }

  /// Adds the members that stand by.
  public void grow() {
    all.stream().filter(member -> !member.daemon().isAlive()).forEach(Member::start);
    members = all;
    awaitWhole();
  }

  /// Takes the members away that were added.
  public void shrink() {
    List<Member> stay = all.subList(0, all.size() - plan.spares());
    members = stay;
    for (Member member : all) {
      if (!stay.contains(member) && member.daemon().isAlive()) {
        member.daemon().resume();
        member.daemon().terminate();
      }
    }
  }

  /// Waits until each member is ready and sees all others.
  public void awaitWhole() {
    awaitWhole(() -> {});
  }

  private void awaitWhole(Runnable whenReady) {
    List<Member> here = members;
    try {
      here.forEach(member -> member.awaitReady(TIMEOUT));
      whenReady.run();
      for (Member member : here) {
        Waiting.until(
            member.name() + " sees " + here.size() + " members",
            TIMEOUT,
            () -> member.peersSeen() == here.size());
      }
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + logs(), e);
    }
  }

  /// All members that should be running.
  public List<Member> members() {
    return members;
  }

  public Member member(int index) {
    return members.get(index);
  }

  /// The name of the member or spare that serves HTTP on a port.
  public Optional<String> nameAtWebPort(int port) {
    return all.stream()
        .filter(member -> member.place().webPort() == port)
        .map(Member::name)
        .findFirst();
  }

  /// Any member.
  public Member anyone(RandomGenerator random) {
    List<Member> here = members;
    return here.get(random.nextInt(here.size()));
  }

  /// The ends of all logs, for a failure's message.
  public String logs() {
    return members.stream()
        .map(member -> member.daemon().tail())
        .collect(Collectors.joining("\n\n"));
  }

  @Override
  public void close() {
    all.forEach(Member::close);
  }
}
