package tocsin.server.responses;

/// How many alerts a request has changed.
public record CountResponse(int alerts) {}
