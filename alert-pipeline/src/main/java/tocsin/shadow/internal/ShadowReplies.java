package tocsin.shadow.internal;

/// Recognises the replies that shadow mode gives in place of a receiver. They are matched by text,
/// because that is all that the stored events of earlier releases have.
public final class ShadowReplies {
    private static final String PREFIX = "shadow mode";

    private ShadowReplies() {}

    /// Whether a reply or an error comes from shadow mode, so that no receiver was contacted.
    public static boolean isShadow(String reply) {
        return reply.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }
}
