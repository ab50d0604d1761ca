package tocsin.server.responses;

/// The difference between two versions, in the unified format.
public record DiffResponse(String from, String to, String diff) {}
