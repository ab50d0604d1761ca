package tocsin.http;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The destination rules, limits, clients and threads that HTTP senders share.
public final class Network implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Network.class);
  private static final int MAX_THREADS = 1024;
  private static final int MIN_THREADS = 4;

  private final Rules rules;
  private final boolean used;
  private final boolean forTeams;
  private final AtomicReference<Destinations> destinations;
  private final QueuedThreadPool threads;
  private final Scheduler scheduler;
  private final ReentrantLock lock;
  private final Map<ClientKey, Shared> clients;
  private final ByteBufferPool buffers;

  /// Settings for all senders.
  ///
  /// @param destinations the initial destination rules
  /// @param environment the process's environment variables
  /// @param clock used for token expiry
  public record Rules(
      Destinations destinations,
      Limits limits,
      String userAgent,
      Map<String, String> environment,
      InstantSource clock) {
    /// Copies the environment.
    public Rules {
      environment = Map.copyOf(environment);
    }
  }

  /// Timeouts and size limits.
  ///
  /// @param whole the default timeout for a request and its response
  /// @param answerBytes the maximum size of a response body
  public record Limits(Duration connect, Duration whole, int answerBytes) {
    /// The size allows for providers that echo the message, and for large discovery responses.
    public static final Limits DEFAULT =
        new Limits(Duration.ofSeconds(10), Duration.ofSeconds(60), 16 << 20);
  }

  /// Creates a network. Its threads start on the first request.
  public Network(Rules rules) {
    this(rules, true);
  }

  private Network(Rules rules, boolean used) {
    this.rules = rules;
    this.used = used;
    this.forTeams = false;
    this.destinations = new AtomicReference<>(rules.destinations());
    this.lock = new ReentrantLock();
    this.clients = new HashMap<>();
    this.buffers = new ArrayByteBufferPool();
    this.threads = new QueuedThreadPool(MAX_THREADS, MIN_THREADS);
    threads.setName("http-out");
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    this.scheduler = new ScheduledExecutorScheduler("http-out-timer", true);
  }

  private Network(Network shared) {
    this.rules = shared.rules;
    this.used = shared.used;
    this.forTeams = true;
    this.destinations = shared.destinations;
    this.lock = shared.lock;
    this.clients = shared.clients;
    this.buffers = shared.buffers;
    this.threads = shared.threads;
    this.scheduler = shared.scheduler;
  }

  /// A view of this network for the receivers of teams. Its requests have a header by which members
  /// refuse them. It need not be closed.
  public Network forTeams() {
    return new Network(this);
  }

  boolean isForTeams() {
    return forTeams;
  }

  /// Creates a network for checking a configuration offline. TLS files need not exist.
  public static Network neverUsed(Rules rules) {
    return new Network(rules, false);
  }

  boolean isUsed() {
    return used;
  }

  /// The settings for all senders.
  public Rules rules() {
    return rules;
  }

  /// Waits between two requests, in real time like their timeouts.
  public void pause(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  /// The current destination rules.
  public Destinations destinations() {
    return Objects.requireNonNull(destinations.get());
  }

  /// Replaces the destination rules. Later requests do not use connections that were opened under
  /// other rules.
  public void use(Destinations newDestinations) {
    destinations.set(newDestinations);
  }

  QueuedThreadPool threads() {
    LifeCycle.start(threads);
    return threads;
  }

  Scheduler scheduler() {
    LifeCycle.start(scheduler);
    return scheduler;
  }

  ByteBufferPool buffers() {
    return buffers;
  }

  /// The connection-level part of `http_config`. Senders with equal keys share a client, because
  /// each client needs a thread and there can be hundreds of receivers.
  ///
  /// @param files the current versions of the TLS files
  /// @param destinations the rules under which its connections were opened
  record ClientKey(
      Tls tls,
      TlsFiles files,
      boolean http2,
      HttpSettings.Proxy proxy,
      Destinations destinations) {}

  /// The key for the current TLS files and destination rules.
  ClientKey key(HttpSettings settings) {
    return new ClientKey(
        settings.tls(),
        TlsFiles.of(settings.tls()),
        settings.http2(),
        settings.proxy(),
        destinations());
  }

  /// A client, and how many senders use it.
  private record Shared(HttpClient client, int senders) {}

  /// Returns the client for a key, starting it if necessary. Each lease must be released.
  HttpClient lease(ClientKey key, HttpSettings settings) throws IOException {
    lock.lock();
    try {
      Shared known = clients.get(key);
      HttpClient client = known == null ? new HttpClients(settings, this).start() : known.client();
      clients.put(key, new Shared(client, known == null ? 1 : known.senders() + 1));
      return client;
    } finally {
      lock.unlock();
    }
  }

  /// Releases a lease. The last release stops the client and aborts its requests.
  void release(ClientKey key) {
    HttpClient unused = null;
    lock.lock();
    try {
      Shared known = clients.get(key);
      if (known != null && known.senders() > 1) {
        clients.put(key, new Shared(known.client(), known.senders() - 1));
      } else if (known != null) {
        clients.remove(key);
        unused = known.client();
      }
    } finally {
      lock.unlock();
    }
    if (unused != null) {
      stop(unused);
    }
  }

  /// The number of running clients.
  int clients() {
    lock.lock();
    try {
      return clients.size();
    } finally {
      lock.unlock();
    }
  }

  private static void stop(HttpClient client) {
    try {
      client.stop();
    } catch (Exception e) {
      LOG.atWarn().addKeyValue("err", e).log("An HTTP client did not stop cleanly");
    }
  }

  /// Stops the clients first. Otherwise the thread pool would wait for their selectors.
  @Override
  public void close() {
    lock.lock();
    try {
      clients.values().forEach(shared -> stop(shared.client()));
      clients.clear();
    } finally {
      lock.unlock();
    }
    LifeCycle.stop(threads);
    LifeCycle.stop(scheduler);
  }
}
