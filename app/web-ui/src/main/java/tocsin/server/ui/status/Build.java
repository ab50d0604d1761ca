package tocsin.server.ui.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// What the status page shows about this process.
///
/// @param versions names and versions, in display order
/// @param refused when the last reload failed; empty if it succeeded
/// @param overload what is being rejected for lack of memory
/// @param ownFile the loaded `tocsin.yml` without secrets; empty if there is none
public record Build(
    Instant started,
    SequencedMap<String, String> versions,
    Supplier<Optional<Instant>> refused,
    Supplier<List<String>> overload,
    Supplier<String> ownFile) {}
