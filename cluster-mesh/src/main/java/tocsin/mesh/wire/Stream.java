package tocsin.mesh.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.mesh.Links.Peer;
import tocsin.mesh.UnreachablePeer.Cause;

/// One end of a connection. It passes messages on only after a greeting with the same cluster
/// label, and once the [Gate] has admitted it. Before that it buffers little.
final class Stream extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger(Stream.class);
  private static final int LENGTH = 4;

  /// Further messages of a held connection are dropped, and their senders retry.
  private static final int MAX_HELD_BYTES = 128 << 10;

  private static final int MAX_HELD_MESSAGES = 64;

  /// Receives events on the connection's thread.
  interface Reader {
    void read(Message.Greeting from, Message message, Stream stream);

    void ended(Stream stream);

    /// The peer uses an unsupported protocol version.
    void incompatible(int version, Channel channel);

    /// A message was rejected.
    void refused(String reason);

    /// The peer's cluster label or TLS settings do not match.
    void mismatched(String reason, Channel channel);

    /// Whether the peer's certificate allows this name.
    boolean mayGoBy(String name, Channel channel);
  }

  private final Message.Greeting ours;
  private final Capabilities capabilities;
  private final Reader reader;
  private final CompletableFuture<Stream> ready = new CompletableFuture<>();
  private @Nullable Channel channel;
  private Message.@Nullable Greeting theirs;
  private final Frames frames = new Frames();
  private final Gate gate;
  private final boolean isDialled;
  private final CompletableFuture<Stream> admitted = new CompletableFuture<>();
  private final List<Message> held = new ArrayList<>();
  private int heldBytes;
  private long lastHeldNanos = System.nanoTime();

  Stream(
      Message.Greeting ours,
      Capabilities capabilities,
      Reader reader,
      Gate gate,
      boolean isDialled) {
    this.gate = gate;
    this.isDialled = isDialled;
    this.capabilities = capabilities;
    this.ours = ours;
    this.reader = reader;
  }

  void install(ChannelPipeline pipeline) {
    // The messages that are queued together leave in one write.
    pipeline
        .addLast(
            new FlushConsolidationHandler(
                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true))
        .addLast(frames)
        .addLast(this);
  }

  /// Splits frames, with a limit on their size that grows as the peer is accepted.
  private static final class Frames extends LengthFieldBasedFrameDecoder {
    private int largest = Message.LARGEST_GREETING;

    private Frames() {
      super(Message.LARGEST, 0, LENGTH, 0, LENGTH);
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
      if (in.readableBytes() >= LENGTH && in.getUnsignedInt(in.readerIndex()) + LENGTH > largest) {
        in.skipBytes(in.readableBytes());
        throw new TooLongFrameException("a frame exceeds " + largest + " bytes");
      }
      return super.decode(context, in);
    }
  }

  /// Completed once both have greeted.
  CompletableFuture<Stream> ready() {
    return ready;
  }

  /// Completed once messages are passed on.
  CompletableFuture<Stream> admitted() {
    return admitted;
  }

  /// Whether this member has opened the connection.
  boolean isDialled() {
    return isDialled;
  }

  Optional<SSLEngine> tls() {
    return Optional.ofNullable(Objects.requireNonNull(channel).pipeline().get(SslHandler.class))
        .map(SslHandler::engine);
  }

  String remoteHost() {
    return Wire.host(Objects.requireNonNull(channel));
  }

  /// When the last message arrived before the admission.
  long lastHeldNanos() {
    return lastHeldNanos;
  }

  /// Passes on the held messages, and all further ones.
  void admit() {
    if (!isOpen()) {
      return;
    }
    admitted.complete(this);
    held.forEach(this::pass);
    held.clear();
    frames.largest = Message.LARGEST;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    send(ours);
  }

  /// The member at the other end, once the stream is [#ready].
  Peer peer() {
    Message.Greeting greeting = Objects.requireNonNull(theirs);
    return new Peer(greeting.name(), greeting.address());
  }

  /// Whether the send buffer is full.
  boolean isClogged() {
    Channel open = channel;
    return open != null && !open.isWritable();
  }

  boolean isOpen() {
    Channel open = channel;
    return open != null && open.isActive();
  }

  void send(Message message) {
    Channel open = channel;
    if (open != null) {
      ByteBuf bytes = Unpooled.buffer(128);
      bytes.writeInt(0);
      Message.write(message, bytes);
      bytes.setInt(0, bytes.readableBytes() - LENGTH);
      var _ = open.writeAndFlush(bytes, open.voidPromise());
    }
  }

  void close() {
    Channel open = channel;
    if (open != null) {
      var _ = open.close();
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    int size = frame.readableBytes();
    Message message = Message.read(frame);
    Message.Greeting known = theirs;
    switch (message) {
      case Message.Greeting greeting when known == null -> greeted(context, greeting);
      case Message.Greeting _ -> throw new IllegalArgumentException("a second greeting");
      case Message.Request _, Message.Answer _ -> {
        if (known == null) {
          throw new IllegalArgumentException("a message before the greeting");
        }
        if (admitted.isDone()) {
          pass(message);
        } else {
          hold(message, size);
        }
        Capabilities.announcedBy(message).ifPresent(names -> gate.announced(this, names));
      }
    }
  }

  private void pass(Message message) {
    Message.Greeting from = Objects.requireNonNull(theirs);
    if (!capabilities.handle(from.name(), this, message)) {
      reader.read(from, message, this);
    }
  }

  private void hold(Message message, int size) {
    lastHeldNanos = System.nanoTime();
    if (message instanceof Message.Request request && request.subject().equals(Wire.PING)) {
      // The caller would otherwise take the connection for stuck, and close it.
      send(new Message.Answer(request.id(), Message.Outcome.NO_LISTENER, new byte[0]));
    } else if (held.size() < MAX_HELD_MESSAGES && heldBytes + size <= MAX_HELD_BYTES) {
      heldBytes += size;
      held.add(message);
    }
  }

  private void greeted(ChannelHandlerContext context, Message.Greeting greeting) {
    if (!greeting.label().equals(ours.label())) {
      reader.mismatched("label", context.channel());
      ready.completeExceptionally(new RejectedPeerException(Cause.LABEL, "another cluster label"));
      var _ = context.close();
      return;
    }
    if (!reader.mayGoBy(greeting.name(), context.channel())) {
      LOG.atWarn()
          .addKeyValue("peer", String.valueOf(context.channel().remoteAddress()))
          .addKeyValue("name", greeting.name())
          .log("Rejected a peer whose certificate does not allow its name");
      reader.refused("identity");
      ready.completeExceptionally(
          new RejectedPeerException(
              Cause.CERTIFICATE_NAME, "not valid for the member " + greeting.name()));
      var _ = context.close();
      return;
    }
    theirs = greeting;
    send(capabilities.announcement(gate.credential(this)));
    frames.largest = MAX_HELD_BYTES;
    gate.greeted(this);
    ready.complete(this);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ready.completeExceptionally(new IOException("the connection was closed"));
    gate.closed(this);
    capabilities.closed(this);
    reader.ended(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof ProtocolVersionException mismatch) {
      reader.incompatible(mismatch.version(), context.channel());
    } else if (cause instanceof TooLongFrameException) {
      reader.refused("size");
    } else if (isTlsMismatch(cause)) {
      reader.mismatched("tls", context.channel());
    } else if (cause instanceof IllegalArgumentException
        || cause instanceof CorruptedFrameException) {
      reader.refused("frame");
    }
    LOG.atDebug()
        .addKeyValue("peer", String.valueOf(context.channel().remoteAddress()))
        .addKeyValue("err", cause.toString())
        .log("A connection between members ended");
    ready.completeExceptionally(cause);
    var _ = context.close();
  }

  static Throwable unwrapped(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof DecoderException && cause != null ? cause : failure;
  }

  /// Other TLS errors also occur between members whose settings match, when one of them is too busy
  /// to finish a handshake or closes the connection.
  static boolean isTlsMismatch(Throwable failure) {
    Throwable cause = unwrapped(failure);
    return cause instanceof NotSslRecordException
        || (cause instanceof SSLHandshakeException
            && !(cause instanceof SslHandshakeTimeoutException));
  }
}
