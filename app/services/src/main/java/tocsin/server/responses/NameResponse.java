package tocsin.server.responses;

/// The name of what a request changed.
public record NameResponse(String name) {}
