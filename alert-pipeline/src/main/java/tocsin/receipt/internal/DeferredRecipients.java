package tocsin.receipt.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The recipients that a server has deferred. The released types have no field for them, so they
/// are an entry of receiver data, which the notification log does not store. In a result, they lack
/// the notification that others have. In a notification, they are the only ones to send it to.

public final class DeferredRecipients {

    private static final String KEY = "tocsin.deferred";

    private DeferredRecipients() {}

    /// Reads the entry.
    public static List<String> in(Map<String, String> receiverData) {
        return receiverData.getOrDefault(KEY, "").lines().toList();
    }

    /// A copy of receiver data with these recipients, or without the entry if there are none.
    public static Map<String, String> with(
            Map<String, String> receiverData, List<String> recipients) {
        var data = new HashMap<>(receiverData);
        data.compute(KEY, (_, _) -> recipients.isEmpty() ? null : String.join("\n", recipients));
        return data;
    }
}
