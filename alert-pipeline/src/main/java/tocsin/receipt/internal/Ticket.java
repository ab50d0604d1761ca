package tocsin.receipt.internal;

import java.util.Map;
import java.util.Optional;

/// Identifies a request that a provider has accepted. A notifier hands it to the pipeline in its
/// result's receiver data, because the released result type has no field for it.
///
/// @param id the provider's
/// @param replyKey how a reply of the recipient names the request; empty if none can
public record Ticket(String id, String replyKey) {
    private static final String ID = "tocsin.receipt";
    private static final String REPLY_KEY = "tocsin.reply";

    /// The ticket as receiver data.
    public Map<String, String> data() {
        return Map.of(ID, id, REPLY_KEY, replyKey);
    }

    /// Reads the ticket of receiver data.
    public static Optional<Ticket> in(Map<String, String> data) {
        return Optional.ofNullable(data.get(ID))
                .map(id -> new Ticket(id, data.getOrDefault(REPLY_KEY, "")));
    }
}
