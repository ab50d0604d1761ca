package tocsin.server.http;

import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import tocsin.server.http.Shortcut.NotTaken;
import tocsin.server.http.Shortcut.Taken;
import tocsin.server.http.Shortcut.TakenInPart;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// A connection on which nothing has come yet but what a [Shortcut] takes. Prometheus keeps some
/// for its alerts and sends nothing else on them, and one alert in a request is answered in a
/// fraction of the time that a whole HTTP server takes to look at it.
///
/// With the first request that is anything else, the connection becomes Jetty's own, for good, and
/// finds every byte there that was read here.
final class ShortConnection extends AbstractConnection implements Connection.UpgradeFrom {
    /// Beyond this a request is not short.
    static final int LARGEST = 128 << 10;

    /// A hundred alerts of Prometheus.
    static final int USUAL = 32 << 10;

    /// What is larger is not read by the thread that looks after all connections.
    private static final int AT_ONCE = 8 << 10;

    private static final int SMALL = 4 << 10;

    private final List<ShortRequest.Line> lines;
    private final ShortAnswers answers;
    private final LargeBuffers large;
    private final Supplier<AbstractConnection> http;
    private final byte[] small = new byte[SMALL];

    /// How many bytes of [#large] this connection has. It may be closed by another thread than the
    /// one that reads.
    private final AtomicInteger borrowed = new AtomicInteger();

    private volatile boolean isOver;

    /// What came and was not answered yet, from the first byte on.
    private ByteBuffer in = ByteBuffer.wrap(small).limit(0);

    private final Callback more =
            new Callback() {
                @Override
                public InvocationType getInvocationType() {
                    return InvocationType.NON_BLOCKING;
                }

                @Override
                public void succeeded() {
                    serve(/* mayTakeLong= */ false);
                }

                @Override
                public void failed(Throwable cause) {
                    onFillInterestedFailed(cause);
                }
            };

    ShortConnection(
            EndPoint endPoint,
            Executor executor,
            List<ShortRequest.Line> lines,
            ShortAnswers answers,
            LargeBuffers large,
            Supplier<AbstractConnection> http) {
        super(endPoint, executor);
        this.lines = lines;
        this.answers = answers;
        this.large = large;
        this.http = http;
    }

    @Override
    public void onOpen() {
        super.onOpen();
        fillInterested(more);
    }

    @Override
    public void onFillable() {
        serve(/* mayTakeLong= */ false);
    }

    /// Answers what has come, until there is no more or another thread goes on.
    private void serve(boolean mayTakeLong) {
        try {
            boolean goesOn = true;
            while (goesOn) {
                goesOn =
                        switch (ShortRequest.read(in.array(), in.limit(), lines)) {
                            case ShortRequest.Incomplete _ -> fill(in.limit() + 1);
                            case ShortRequest.Strange _ -> leave();
                            case ShortRequest.Post post when post.to() > in.limit() ->
                                    fill(post.to());
                            case ShortRequest.Post post when post.to() > AT_ONCE && !mayTakeLong ->
                                    elsewhere();
                            case ShortRequest.Post post -> take(post);
                        };
            }
        } catch (IOException _) {
            close();
        }
    }

    private boolean elsewhere() {
        getExecutor().execute(() -> serve(/* mayTakeLong= */ true));
        return false;
    }

    /// Reads on. Whether anything came.
    ///
    /// @param wanted how many bytes there must be room for
    private boolean fill(int wanted) throws IOException {
        if (wanted > LARGEST) {
            return leave();
        }
        if (wanted > in.capacity()) {
            byte[] larger = large.take(wanted);
            if (larger == null) {
                return leave();
            }
            moveTo(larger, larger.length);
        }
        int came = getEndPoint().fill(in);
        if (came == 0) {
            if (!in.hasRemaining() && in.capacity() > SMALL) {
                moveTo(small, 0);
            }
            fillInterested(more);
        } else if (came < 0) {
            close();
        }
        return came > 0;
    }

    /// Goes on in another piece of memory.
    ///
    /// @param lent how many of its bytes are borrowed
    private void moveTo(byte[] other, int lent) {
        byte[] before = in.array();
        System.arraycopy(before, 0, other, 0, in.limit());
        in = ByteBuffer.wrap(other).limit(in.limit());
        large.reuse(before);
        large.returned(borrowed.getAndSet(lent));
        if (isOver) {
            large.returned(borrowed.getAndSet(0));
        }
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        isOver = true;
        large.returned(borrowed.getAndSet(0));
        super.onClose(cause);
    }

    private boolean take(ShortRequest.Post post) throws IOException {
        CompletableFuture<Shortcut.Outcome> taken =
                post.way().take(in.array(), post.from(), post.to());
        if (taken.isDone() && !taken.isCompletedExceptionally()) {
            return answer(post, taken.join());
        }
        var _ =
                taken.whenComplete(
                        (outcome, _) -> getExecutor().execute(() -> answerLater(post, outcome)));
        return false;
    }

    /// What failed is tried again on the long way, which knows the words for it.
    private void answerLater(ShortRequest.Post post, Shortcut.@Nullable Outcome outcome) {
        try {
            if (answer(post, outcome == null ? new NotTaken() : outcome)) {
                serve(/* mayTakeLong= */ true);
            }
        } catch (IOException _) {
            close();
        }
    }

    private boolean answer(ShortRequest.Post post, Shortcut.Outcome outcome) throws IOException {
        return switch (outcome) {
            case Taken _ -> write(post, answers.taken(post.way()));
            case TakenInPart(String json) -> write(post, answers.takenInPart(post.way(), json));
            case NotTaken _ -> leave();
        };
    }

    /// Whether the answer is on its way already.
    private boolean write(ShortRequest.Post post, ByteBuffer answer) throws IOException {
        int left = in.limit() - post.to();
        System.arraycopy(in.array(), post.to(), in.array(), 0, left);
        in.limit(left);
        if (getEndPoint().flush(answer)) {
            return true;
        }
        getEndPoint().write(Callback.from(this::elsewhere, _ -> close()), answer);
        return false;
    }

    /// Leaves the connection to Jetty, which must have room for what was read.
    private boolean leave() {
        AbstractConnection next = http.get();
        int usual = next.getInputBufferSize();
        next.setInputBufferSize(Math.max(usual, in.limit()));
        getEndPoint().upgrade(next);
        next.setInputBufferSize(usual);
        return false;
    }

    @Override
    public ByteBuffer onUpgradeFrom() {
        return in;
    }
}
