package tocsin.jepsen.container;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network.Ipam;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Running;
import tocsin.jepsen.process.Site;

/// Hosts that resemble pods: a sandbox container holds a fixed address, and the member's container
/// joins its network, so the address survives restarts. Network faults are injected from outside,
/// so the image needs no tools for them.
final class Containers implements AutoCloseable {
  static final long MEMORY = 640L << 20;

  private final String image;
  private final String net;
  private final Network network;
  private final List<GenericContainer<?>> sandboxes = new ArrayList<>();

  Containers(String image, int count) {
    this.image = image;
    this.net = "10.231." + (16 + ProcessHandle.current().pid() % 200) + ".";
    var addresses = new Ipam.Config().withSubnet(net + "0/24").withGateway(net + "1");
    this.network =
        Network.builder()
            .createNetworkCmdModifier(command -> command.withIpam(new Ipam().withConfig(addresses)))
            .build();
    for (int i = 0; i < count; i++) {
      sandboxes.add(sandbox(net + (11 + i)));
    }
  }

  private GenericContainer<?> sandbox(String address) {
    var sandbox =
        container()
            .withNetwork(network)
            .withCommand("-c", "read forever")
            .withCreateContainerCmdModifier(command ->
                command.withEntrypoint("/bin/sh").withStdinOpen(true).withIpv4Address(address));
    sandbox.start();
    return sandbox;
  }

  private GenericContainer<?> container() {
    return new GenericContainer<>(DockerImageName.parse(image))
        .withImagePullPolicy(_ -> false)
        .withLabel("io.tocsin.harness", Long.toString(ProcessHandle.current().pid()))
        .waitingFor(
            new AbstractWaitStrategy() {
              @Override
              protected void waitUntilReady() {
                // The harness polls for readiness itself.
              }
            });
  }

  Site site() {
    List<Host> hosts =
        sandboxes.stream()
            .map(sandbox -> {
              InspectContainerResponse info = sandbox.getCurrentContainerInfo();
              String pid = String.valueOf(info.getState().getPidLong());
              return new Host(
                  net + (11 + sandboxes.indexOf(sandbox)),
                  List.of("nsenter", "-t", pid, "-n"),
                  Optional.of(Path.of(info.getHostsPath())));
            })
            .toList();
    return new Site(hosts, net + "1", this::member);
  }

  /// A container, not yet started, in the network of a host.
  GenericContainer<?> join(int host) {
    return container().withNetworkMode("container:" + sandboxes.get(host).getContainerId());
  }

  private Running member(
      Product.Place place, Path log, List<String> line, Map<String, String> environment) {
    Path folder = log.getParent();
    Path cache = folder.resolve(place.name() + "-cache");
    createWritable(folder);
    createWritable(folder.resolve(place.name()));
    createWritable(cache);
    int index = Integer.parseInt(place.host().address().substring(net.length())) - 11;
    var container =
        join(index)
            .withEnv(environment)
            .withEnv("TOCSIN_CACHE", cache.toString())
            .withCommand(line.toArray(String[]::new))
            .withCreateContainerCmdModifier(
                command -> confine(command.getHostConfig(), Bind.parse(folder + ":" + folder)));
    return new ContainerProcess(place.name(), log, container);
  }

  /// Applies the chart's restrictions: a read-only root, no capabilities and a memory limit.
  static void confine(HostConfig config, Bind... binds) {
    config
        .withBinds(binds)
        .withReadonlyRootfs(true)
        .withCapDrop(Capability.ALL)
        .withSecurityOpts(List.of("no-new-privileges"))
        .withMemory(MEMORY);
  }

  /// Creates a directory that any user can write to.
  static void createWritable(Path folder) {
    try {
      Files.createDirectories(folder);
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    sandboxes.forEach(GenericContainer::stop);
    network.close();
  }
}
