package tocsin.jepsen.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import tocsin.jepsen.process.Running;
import tocsin.jepsen.process.Waiting;

/// A member in its own container. Signals are sent directly to its process, so that fault injection
/// does not depend on the engine.
final class ContainerProcess implements Running {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(15);

  private final String name;
  private final Path log;
  private final GenericContainer<?> container;
  private final DockerClient docker = DockerClientFactory.instance().client();
  private boolean created;

  ContainerProcess(String name, Path log, GenericContainer<?> container) {
    this.name = name;
    this.log = log;
    this.container = container;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start() {
    if (created) {
      docker.startContainerCmd(container.getContainerId()).exec();
    } else {
      container.start();
      created = true;
    }
  }

  private ContainerState state() {
    return docker.inspectContainerCmd(container.getContainerId()).exec().getState();
  }

  @Override
  public boolean isAlive() {
    return created && Boolean.TRUE.equals(state().getRunning());
  }

  @Override
  public long pid() {
    Long pid = state().getPidLong();
    if (pid == null || pid == 0) {
      throw new IllegalStateException(name + " is not running");
    }
    return pid;
  }

  @Override
  public void awaitEnd() {
    try {
      Waiting.until(name + " has exited", EXIT_TIMEOUT, () -> !isAlive());
    } catch (AssertionError e) {
      docker.killContainerCmd(container.getContainerId()).exec();
      Waiting.until(name + " is killed", EXIT_TIMEOUT, () -> !isAlive());
    }
  }

  @Override
  public String output() {
    return created ? container.getLogs() : "";
  }

  @Override
  public void close() {
    if (created) {
      Running.super.close();
      try (container) {
        // The engine removes the output with the container.
        Files.writeString(log, output());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
