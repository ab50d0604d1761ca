package tocsin.mesh.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.mesh.Links.Peer;
import tocsin.mesh.UnreachablePeer.Cause;

/// Sends and receives messages by address. Connections are opened on demand and kept. Messages to a
/// peer that does not read are dropped, and their senders retry.
public final class Wire {
  private static final Logger LOG = LoggerFactory.getLogger(Wire.class);
  private static final int CLOGGED_AT = 16 << 20;
  private static final int FLOWS_AT = 4 << 20;
  private static final int MAX_WARNED_HOSTS = 100;

  /// No release has a handler for this subject, so the network thread itself answers.
  static final String PING = "ping";

  private final Settings settings;
  private final Listener listener;
  private final Capabilities capabilities;
  private final WarningLimiter versionWarnings = new WarningLimiter();
  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ConnectionPool lines = new ConnectionPool(this::dial);
  private final Map<Long, CompletableFuture<byte[]>> awaited = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final Stream.Reader reader = new Incoming();
  private final PoolHandshakes handshakes;
  private final Gate gate;

  /// The hosts and reasons that were already logged.
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /// The transport's settings.
  ///
  /// @param advertise the address that peers dial
  /// @param connectTimeout the timeout for dialling
  public record Settings(
      String name,
      String label,
      InetSocketAddress listen,
      String advertise,
      Trust trust,
      Duration connectTimeout,
      Admission admission) {}

  /// Receives messages on a network thread, and must not block.
  public interface Listener {
    /// Handles a message from the member at an address, and returns the response.
    CompletableFuture<byte[]> received(String from, String subject, byte[] content);

    /// Something a peer sent was refused.
    void refused(String reason);

    /// An address refused a connection, or closed that of the membership lane.
    default void unreachable(String to) {}
  }

  /// The subject of a request has no handler.
  public static final class NoListenerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Creates an exception for a subject.
    public NoListenerException(String subject) {
      super("no handler for " + subject);
    }
  }

  private Wire(Settings settings, Listener listener, Capabilities capabilities) {
    this.capabilities = capabilities;
    this.settings = settings;
    this.listener = listener;
    this.handshakes = new PoolHandshakes(lines, settings.trust());
    this.gate =
        new Gate(
            settings.admission(),
            settings.trust(),
            address -> identify(address, _ -> {}, (_, _) -> {}),
            listener::refused);
  }

  /// Starts listening.
  ///
  /// @throws IOException if the address is in use or the TLS material is invalid
  public static Wire open(Settings settings, Listener listener)
      throws IOException, InterruptedException {
    return open(settings, listener, Set.of());
  }

  /// Listens, and announces `capabilities` to every peer.
  ///
  /// @throws IOException if the address is in use or the TLS material is invalid
  public static Wire open(Settings settings, Listener listener, Set<String> capabilities)
      throws IOException, InterruptedException {
    var wire = new Wire(settings, listener, new Capabilities(capabilities));
    var bound =
        new ServerBootstrap()
            .group(wire.loops)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(wire.incoming())
            .bind(settings.listen())
            .await();
    if (!bound.isSuccess()) {
      wire.close();
      throw new IOException(String.valueOf(bound.cause().getMessage()), bound.cause());
    }
    long interval = Gate.CHECK_INTERVAL.toMillis();
    var _ =
        wire.loops.scheduleWithFixedDelay(
            wire::checkGate, interval, interval, TimeUnit.MILLISECONDS);
    return wire;
  }

  /// An exception would end the schedule.
  private void checkGate() {
    try {
      gate.check();
    } catch (RuntimeException e) {
      LOG.error("Checking the held cluster connections failed", e);
    }
  }

  private ChannelInitializer<Channel> incoming() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) throws GeneralSecurityException {
        settings.trust().server(channel).ifPresent(channel.pipeline()::addLast);
        begin(channel, false);
      }
    };
  }

  private Stream begin(Channel channel, boolean isDialled) {
    var stream =
        new Stream(
            new Message.Greeting(
                Message.VERSION, settings.label(), settings.name(), settings.advertise()),
            capabilities,
            reader,
            gate,
            isDialled);
    Duration within = ConnectionPool.HANDSHAKE_TIMEOUT;
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      tls.setHandshakeTimeoutMillis(within.toMillis());
    }
    var greetingTimeout = new ReadTimeoutHandler(within.toSeconds(), TimeUnit.SECONDS);
    channel.pipeline().addLast(greetingTimeout);
    stream.install(channel.pipeline());
    var _ = stream.ready().thenRun(() -> channel.pipeline().remove(greetingTimeout));
    var _ = stream.admitted().thenAccept(handshakes::greeted);
    return stream;
  }

  /// Finds out who answers at an address, on the membership connection, which it opens if
  /// necessary. It calls one of the two listeners, which must not block.
  ///
  /// @param answered gets the member, with the address that it advertises
  /// @param failed gets the cause and the error message, which may be empty
  public void identify(String address, Consumer<Peer> answered, BiConsumer<Cause, String> failed) {
    handshakes.identify(address, answered, failed);
  }

  /// Sets the listener for each accepted greeting, whichever side dialled. A ping counts as one,
  /// because it takes the place of a new connection. The listener must not block.
  public void whenGreeted(Consumer<Peer> greeted) {
    handshakes.whenGreeted(greeted);
  }

  /// Sets the listener for the address that a caller advertises while it is not admitted. Dialling
  /// that address admits the member there. The listener must not block.
  public void whenHeld(Consumer<String> held) {
    gate.whenHeld(held);
  }

  /// The callers that have waited for some seconds without being admitted.
  public List<ShutOutPeer> shutOut() {
    return gate.shutOut();
  }

  /// Whether this member and the connected peer with this name both announced a capability.
  public boolean supports(String peer, String capability) {
    return capabilities.supports(peer, capability);
  }

  /// Whether a connection to the named peer is open and has negotiated capabilities.
  public boolean isConnected(String peer) {
    return capabilities.isNegotiated(peer);
  }

  /// Sends a message that needs no response and may be lost.
  public void send(String to, Lane lane, String subject, byte[] content) {
    var _ =
        lines
            .to(to, lane)
            .whenComplete((stream, failure) -> {
              if (failure == null && !stream.isClogged()) {
                stream.send(new Message.Request(0, subject, content));
              } else if (failure == null) {
                listener.refused("clogged");
              }
            });
  }

  /// Sends a request and returns its future response.
  public CompletableFuture<byte[]> ask(String to, String subject, byte[] content, Duration within) {
    return ask(to, Lane.STATE, subject, content, within);
  }

  /// Sends a request on the connection of `lane`.
  public CompletableFuture<byte[]> ask(
      String to, Lane lane, String subject, byte[] content, Duration within) {
    long id = lastId.incrementAndGet();
    var answer = new CompletableFuture<byte[]>();
    awaited.put(id, answer);
    var _ =
        lines
            .to(to, lane)
            .whenComplete((stream, failure) -> {
              if (failure != null) {
                answer.completeExceptionally(failure);
              } else {
                stream.send(new Message.Request(id, subject, content));
              }
            });
    var timeout =
        loops.schedule(
            () ->
                answer.completeExceptionally(
                    new TimeoutException(subject + " to " + to + " timed out after " + within)),
            within.toMillis(),
            TimeUnit.MILLISECONDS);
    return answer.whenComplete((_, _) -> {
      awaited.remove(id);
      // The timer would keep the response in memory.
      timeout.cancel(false);
    });
  }

  /// Replaces a connection unless the peer's network thread answers on it in time. A peer that is
  /// only slow keeps its connection, since a handshake would slow it further.
  public void renewIfSilent(String to, Lane lane, Duration timeout) {
    lines.renewIfSilent(to, lane, () -> ask(to, lane, PING, new byte[0], timeout));
  }

  /// The addresses with an open membership connection, even if its handshake has not ended.
  public Set<String> connected() {
    return lines.connected(Lane.MEMBERS);
  }

  /// Closes all connections to an address.
  public void hangUp(String to) {
    lines.hangUp(to);
  }

  private Channel dial(String to, CompletableFuture<Stream> dialled) {
    int colon = to.lastIndexOf(':');
    String host = to.substring(0, colon).replaceAll("^\\[|]$", "");
    int port = Integer.parseInt(to.substring(colon + 1));
    var connecting =
        new Bootstrap()
            .group(loops)
            .channel(NioSocketChannel.class)
            .resolver(AsyncResolver.INSTANCE)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) settings.connectTimeout().toMillis())
            .option(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(FLOWS_AT, CLOGGED_AT))
            .handler(outgoing(host, port, dialled))
            .connect(InetSocketAddress.createUnresolved(host, port));
    var _ =
        connecting.addListener(connected -> {
          if (!connected.isSuccess()) {
            dialled.completeExceptionally(connected.cause());
            if (connected.cause() instanceof ConnectException refused
                && !(refused instanceof ConnectTimeoutException)) {
              listener.unreachable(to);
            }
          }
        });
    return connecting.channel();
  }

  private ChannelInitializer<Channel> outgoing(
      String host, int port, CompletableFuture<Stream> dialled) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) throws GeneralSecurityException {
        settings.trust().client(channel, host, port).ifPresent(channel.pipeline()::addLast);
        var _ =
            begin(channel, true)
                .ready()
                .whenComplete((stream, failure) -> {
                  if (failure == null) {
                    dialled.complete(stream);
                  } else {
                    dialled.completeExceptionally(failure);
                  }
                });
      }

      @Override
      public void exceptionCaught(io.netty.channel.ChannelHandlerContext context, Throwable cause) {
        LOG.atError()
            .addKeyValue("err", cause.toString())
            .log("The cluster TLS certificates are invalid");
        listener.refused("tls");
        dialled.completeExceptionally(cause);
        var _ = context.close();
      }
    };
  }

  static String host(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? address.getHostString()
        : "";
  }

  /// Closes all connections and stops listening.
  public void close() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
  }

  private final class Incoming implements Stream.Reader {
    @Override
    public void read(Message.Greeting from, Message message, Stream stream) {
      switch (message) {
        case Message.Greeting _ -> {}
        case Message.Request letter -> deliver(from.address(), letter, stream);
        case Message.Answer(var id, var outcome, var content) -> {
          CompletableFuture<byte[]> waiting = awaited.remove(id);
          if (waiting != null) {
            settle(waiting, outcome, content);
          }
        }
      }
    }

    private void settle(
        CompletableFuture<byte[]> waiting, Message.Outcome outcome, byte[] content) {
      switch (outcome) {
        case TAKEN -> waiting.complete(content);
        case NO_LISTENER -> waiting.completeExceptionally(new NoListenerException("the subject"));
        case FAILED -> waiting.completeExceptionally(new IOException("the peer failed"));
      }
    }

    private void deliver(String from, Message.Request letter, Stream stream) {
      if (letter.subject().equals(PING)) {
        handshakes.greeted(stream);
      }
      var _ =
          listener
              .received(from, letter.subject(), letter.content())
              .whenComplete((content, failure) -> {
                if (letter.id() != 0) {
                  stream.send(answer(letter.id(), content, failure));
                }
              });
    }

    private Message.Answer answer(
        long id, byte[] content, @org.jspecify.annotations.Nullable Throwable failure) {
      byte[] nothing = new byte[0];
      if (failure == null) {
        return new Message.Answer(id, Message.Outcome.TAKEN, content);
      }
      return new Message.Answer(
          id,
          failure instanceof NoListenerException
              ? Message.Outcome.NO_LISTENER
              : Message.Outcome.FAILED,
          nothing);
    }

    @Override
    public boolean mayGoBy(String name, Channel channel) {
      SslHandler tls = channel.pipeline().get(SslHandler.class);
      return tls == null || settings.trust().mayGoBy(name, tls.engine());
    }

    @Override
    public void ended(Stream stream) {
      lines.sweep(Lane.MEMBERS).forEach(listener::unreachable);
    }

    @Override
    public void refused(String reason) {
      listener.refused(reason);
    }

    @Override
    public void incompatible(int version, Channel channel) {
      listener.refused("version");
      String host = host(channel);
      if (versionWarnings.tryAcquire(host, System.nanoTime())) {
        LOG.atWarn()
            .addKeyValue("peer", host)
            .addKeyValue("peer_version", version)
            .addKeyValue("supported_version", Message.VERSION)
            .log(
                "Rejected a peer with an incompatible mesh protocol version;"
                    + " notifications may be duplicated until the older member is"
                    + " upgraded");
      }
    }

    @Override
    public void mismatched(String reason, Channel channel) {
      listener.refused(reason);
      String host = host(channel);
      if (warned.size() < MAX_WARNED_HOSTS && warned.add(host + " " + reason)) {
        LOG.atWarn()
            .addKeyValue("peer", host)
            .addKeyValue("reason", reason)
            .log(
                "Rejected a peer; check that both members have the same"
                    + " --cluster.label, secret and certificates");
      }
    }
  }
}
