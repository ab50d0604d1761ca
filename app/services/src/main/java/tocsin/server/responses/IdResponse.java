package tocsin.server.responses;

/// The ID of what a request created or deleted.
public record IdResponse(String id) {}
