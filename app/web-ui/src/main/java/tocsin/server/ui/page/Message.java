package tocsin.server.ui.page;

/// The model of a page that shows one message, such as an error.
public record Message(String heading, String message) {}
