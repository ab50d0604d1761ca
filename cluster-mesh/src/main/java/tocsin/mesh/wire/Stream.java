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
import io.netty.handler.ssl.SslHandshakeTimeoutException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.mesh.Links.Peer;
import tocsin.mesh.UnreachablePeer.Cause;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLHandshakeException;

/// One end of a connection. It passes messages on only after a greeting with the same cluster
/// label, and reads at most a few kilobytes before that.
final class Stream extends SimpleChannelInboundHandler<ByteBuf> {
    private static final Logger LOG = LoggerFactory.getLogger(Stream.class);
    private static final int LENGTH = 4;
    private static final String FRAMES = "frames";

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

    Stream(Message.Greeting ours, Capabilities capabilities, Reader reader) {
        this.capabilities = capabilities;
        this.ours = ours;
        this.reader = reader;
    }

    void install(ChannelPipeline pipeline) {
        // The messages that are queued together leave in one write.
        pipeline.addLast(
                        new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES,
                                true))
                .addLast(FRAMES, frames(Message.LARGEST_GREETING))
                .addLast(this);
    }

    private static LengthFieldBasedFrameDecoder frames(int largest) {
        return new LengthFieldBasedFrameDecoder(largest, 0, LENGTH, 0, LENGTH);
    }

    /// Completed once both have greeted.
    CompletableFuture<Stream> ready() {
        return ready;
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
        Message message = Message.read(frame);
        Message.Greeting known = theirs;
        switch (message) {
            case Message.Greeting greeting when known == null -> greeted(context, greeting);
            case Message.Greeting _ -> throw new IllegalArgumentException("a second greeting");
            case Message.Request _, Message.Answer _ -> {
                if (known == null) {
                    throw new IllegalArgumentException("a message before the greeting");
                }
                if (!capabilities.handle(known.name(), this, message)) {
                    reader.read(known, message, this);
                }
            }
        }
    }

    private void greeted(ChannelHandlerContext context, Message.Greeting greeting) {
        if (!greeting.label().equals(ours.label())) {
            reader.mismatched("label", context.channel());
            ready.completeExceptionally(
                    new RejectedPeerException(Cause.LABEL, "another cluster label"));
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
        send(capabilities.announcement());
        context.pipeline().replace(FRAMES, FRAMES, frames(Message.LARGEST));
        ready.complete(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ready.completeExceptionally(new IOException("the connection was closed"));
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

    /// Other TLS errors also occur between members whose settings match, when one of them is too
    /// busy to finish a handshake or closes the connection.
    static boolean isTlsMismatch(Throwable failure) {
        Throwable cause = unwrapped(failure);
        return cause instanceof NotSslRecordException
                || (cause instanceof SSLHandshakeException
                        && !(cause instanceof SslHandshakeTimeoutException));
    }
}
