package tocsin.receipt;

/// Identifies a request that a provider has accepted.
///
/// @param id the provider's
/// @param replyKey how a reply of the recipient names the request; empty if none can
public record Ticket(String id, String replyKey) {}
