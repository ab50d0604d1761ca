package tocsin.server.http;

import java.util.List;
import java.util.function.Supplier;

/// The members whose release does not know scopes. They neither enforce scopes nor run the rules
/// and routes of teams, so callers with a scope can only send while there are any.
public record OlderMembers(Supplier<List<String>> names) {
    static final OlderMembers NONE = new OlderMembers(List::of);

    void requireNone() {
        List<String> found = names.get();
        if (!found.isEmpty()) {
            throw new PresentException(found);
        }
    }

    /// A caller with a scope has to wait for the end of an upgrade.
    static final class PresentException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private PresentException(List<String> names) {
            super(
                    "scopes are unavailable until these members are upgraded or removed: "
                            + String.join(", ", names));
        }
    }
}
