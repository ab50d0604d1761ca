package tocsin.mesh.internal;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Who is at the other end of the transport's connections. It uses only the greeting, which every
/// release sends. Thread-safe.
public interface Handshakes {
    /// Finds out who answers at an address, on the membership connection, which it opens if
    /// necessary. The future does not fail.
    CompletableFuture<Result> identify(String address);

    /// Sets the listener for each accepted greeting, whichever side dialled. It must not block.
    void whenGreeted(Consumer<Identity> listener);

    /// The result of dialling an address.
    sealed interface Result {}

    /// A member, as it introduces itself.
    ///
    /// @param address the `host:port` that it advertises
    record Identity(String name, String address) implements Result {}

    /// No member was reached.
    ///
    /// @param detail as in [UnreachablePeer]
    record Failure(UnreachablePeer.Cause cause, String detail) implements Result {}
}
