package tocsin.server.responses;

/// How many entries were retried or discarded.
public record OutboxCountResponse(int entries) {}
