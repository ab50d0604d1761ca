package tocsin.server.ui.page;

/// A link that filters a list by state, with the number of items in that state.
public record Counter(String word, int count, String href, boolean selected, boolean empty) {}
