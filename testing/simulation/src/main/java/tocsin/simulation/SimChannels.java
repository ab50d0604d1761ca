package tocsin.simulation;

import tocsin.cluster.PeerChannel;
import tocsin.testkit.SimLoop;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Carries requests and responses between members. It delays and loses them, and each member learns
/// of a membership change at a time of its own.
final class SimChannels {
    /// The longest time until a member learns of a change.
    static final Duration DETECTION = Duration.ofSeconds(4);

    private final SimLoop loop;
    private final RandomGenerator random;
    private final Map<String, Channel> channels = new TreeMap<>();
    private final Set<Set<String>> cuts = new HashSet<>();
    private double loss;

    SimChannels(SimLoop loop, RandomGenerator random) {
        this.loop = loop;
        this.random = random;
    }

    void loss(double share) {
        loss = share;
    }

    void cut(String a, String b) {
        cuts.add(Set.of(a, b));
        changed();
    }

    void healAll() {
        cuts.clear();
        changed();
    }

    PeerChannel plug(String name) {
        var channel = new Channel(name);
        channels.put(name, channel);
        changed();
        return channel;
    }

    void unplug(String name) {
        channels.remove(name);
        changed();
    }

    private void changed() {
        for (Channel channel : channels.values()) {
            loop.after(Duration.ofMillis(random.nextLong(DETECTION.toMillis())), channel::detect);
        }
    }

    private boolean connects(Channel a, Channel b) {
        return !a.equals(b)
                && channels.values().containsAll(List.of(a, b))
                && !cuts.contains(Set.of(a.name, b.name));
    }

    private void transmit(Channel from, Channel to, Runnable delivery) {
        if (connects(from, to) && random.nextDouble() >= loss) {
            loop.after(
                    Duration.ofMillis(1 + random.nextInt(40)),
                    () -> {
                        if (channels.containsValue(to)) {
                            delivery.run();
                        }
                    });
        }
    }

    private final class Channel implements PeerChannel {
        private final String name;
        private Set<String> live = Set.of();
        private Function<byte[], CompletableFuture<byte[]>> handler =
                _ -> new CompletableFuture<>();

        Channel(String name) {
            this.name = name;
        }

        void detect() {
            live = new TreeSet<>();
            channels.values().stream()
                    .filter(other -> connects(this, other))
                    .forEach(other -> live.add(other.name));
        }

        @Override
        public Set<String> peers() {
            return live;
        }

        @Override
        public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
            var response = new CompletableFuture<byte[]>();
            loop.after(timeout, () -> response.completeExceptionally(new IOException("timeout")));
            Channel target = channels.get(peer);
            if (target != null) {
                transmit(this, target, () -> target.respond(this, content, response));
            }
            return response;
        }

        private void respond(Channel to, byte[] request, CompletableFuture<byte[]> response) {
            var _ =
                    handler.apply(request)
                            .thenAccept(
                                    bytes -> transmit(this, to, () -> response.complete(bytes)));
        }

        @Override
        public void serve(Function<byte[], CompletableFuture<byte[]>> newHandler) {
            handler = newHandler;
        }
    }
}
