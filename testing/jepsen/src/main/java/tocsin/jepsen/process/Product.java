package tocsin.jepsen.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The program under test. Tocsin and Alertmanager get the same workloads and checkers.
public sealed interface Product {
  /// The DNS name of all members.
  String NAME = "members.test";

  /// The only timing flag of a fault run, and the same for both products. Alertmanager needs every
  /// member's turn to come within `group_interval`, or it repeats each notification.
  String PEER_TIMEOUT = "--cluster.peer-timeout=1s";

  /// The name in reports.
  String name();

  /// Whether clients must send alerts to every member.
  boolean needsAlertsEverywhere();

  /// Whether every member has the configuration API, which earlier releases lack.
  default boolean storesConfiguration() {
    return false;
  }

  /// The command line of one member.
  List<String> command(Place self, List<Place> all, Path data, Path config);

  /// Returns a copy with more flags, if the product takes them.
  Product with(List<String> more);

  /// The other version of a rolling upgrade.
  default Optional<Product> other() {
    return Optional.empty();
  }

  /// Where a member listens.
  ///
  /// @param byName whether it finds the others by their name
  record Place(String name, Host host, int webPort, int clusterPort, boolean byName) {
    /// The address of its mesh.
    public String clusterAddress() {
      return host.address() + ":" + clusterPort;
    }

    /// Its HTTP address.
    public String webAddress() {
      return host.address() + ":" + webPort;
    }
  }

  /// Tocsin as built in this checkout.
  ///
  /// @param flags flags beside those of addresses and folders
  record Tocsin(List<String> flags) implements Product {
    /// Copies the flags.
    public Tocsin {
      flags = List.copyOf(flags);
    }

    @Override
    public String name() {
      return "Tocsin";
    }

    @Override
    public boolean needsAlertsEverywhere() {
      return false;
    }

    @Override
    public boolean storesConfiguration() {
      return true;
    }

    @Override
    public Product with(List<String> more) {
      return new Tocsin(joined(flags, more));
    }

    @Override
    public List<String> command(Place self, List<Place> all, Path data, Path config) {
      var line = new ArrayList<>(Launcher.command());
      addCommon(line, self, all, data, config);
      line.addAll(flags);
      return line;
    }
  }

  /// Tocsin from another checkout or distribution.
  ///
  /// @param flags additional flags
  record Launched(Path launcher, List<String> flags) implements Product {
    /// Copies the flags.
    public Launched {
      flags = List.copyOf(flags);
    }

    @Override
    public String name() {
      return "Tocsin of " + launcher.getParent();
    }

    @Override
    public boolean needsAlertsEverywhere() {
      return false;
    }

    @Override
    public Product with(List<String> more) {
      return new Launched(launcher, joined(flags, more));
    }

    @Override
    public List<String> command(Place self, List<Place> all, Path data, Path config) {
      var line = new ArrayList<>(Launcher.command(launcher));
      addCommon(line, self, all, data, config);
      line.addAll(flags);
      return line;
    }
  }

  /// Two versions of one product: members begin with the first.
  record Upgraded(Product first, Product second) implements Product {
    @Override
    public String name() {
      return second.name() + ", upgraded";
    }

    @Override
    public boolean needsAlertsEverywhere() {
      return second.needsAlertsEverywhere();
    }

    @Override
    public Product with(List<String> more) {
      return new Upgraded(first.with(more), second.with(more));
    }

    @Override
    public Optional<Product> other() {
      return Optional.of(second);
    }

    @Override
    public List<String> command(Place self, List<Place> all, Path data, Path config) {
      return first.command(self, all, data, config);
    }
  }

  /// Tocsin in its container image.
  ///
  /// @param flags additional flags
  record Packaged(List<String> flags) implements Product {
    /// Copies the flags.
    public Packaged {
      flags = List.copyOf(flags);
    }

    @Override
    public String name() {
      return "Tocsin's image";
    }

    @Override
    public boolean needsAlertsEverywhere() {
      return false;
    }

    @Override
    public boolean storesConfiguration() {
      return true;
    }

    @Override
    public Product with(List<String> more) {
      return new Packaged(joined(flags, more));
    }

    @Override
    public List<String> command(Place self, List<Place> all, Path data, Path config) {
      var line = new ArrayList<String>();
      addCommon(line, self, all, data, config);
      line.addAll(flags);
      return line;
    }
  }

  /// The real Alertmanager, as installed.
  record Alertmanager(Path program) implements Product {
    @Override
    public String name() {
      Commands.Outcome version = Commands.run(List.of(program.toString(), "--version"));
      return "Alertmanager "
          + (version.output() + version.complaints()).replaceFirst("(?s).*?version (\\S+).*", "$1");
    }

    @Override
    public boolean needsAlertsEverywhere() {
      return true;
    }

    @Override
    public Product with(List<String> more) {
      return this;
    }

    @Override
    public List<String> command(Place self, List<Place> all, Path data, Path config) {
      var line = new ArrayList<>(List.of(program.toString()));
      addCommon(line, self, all, data, config);
      line.add(PEER_TIMEOUT);
      return line;
    }
  }

  private static List<String> joined(List<String> flags, List<String> more) {
    var all = new ArrayList<>(flags);
    all.addAll(more);
    return all;
  }

  private static void addCommon(
      List<String> line, Place self, List<Place> all, Path data, Path config) {
    line.add("--config.file=" + config);
    line.add("--storage.path=" + data);
    line.add("--web.listen-address=" + self.webAddress());
    line.add("--cluster.listen-address=" + self.clusterAddress());
    line.add("--cluster.advertise-address=" + self.clusterAddress());
    if (self.byName()) {
      line.add("--cluster.peer=" + NAME + ":" + self.clusterPort());
      return;
    }
    for (Place peer : all) {
      if (!peer.equals(self)) {
        line.add("--cluster.peer=" + peer.clusterAddress());
      }
    }
  }
}
