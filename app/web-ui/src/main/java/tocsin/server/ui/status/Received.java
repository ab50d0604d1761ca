package tocsin.server.ui.status;

import java.time.Instant;

/// A notification delivered to the built-in receiver.
///
/// @param status `firing` or `resolved`
/// @param body the request body, unchanged
public record Received(Instant at, String receiver, String status, String title, String body) {}
