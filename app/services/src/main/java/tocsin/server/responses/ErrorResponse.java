package tocsin.server.responses;

/// Why a request failed.
public record ErrorResponse(String error) {}
