package tocsin.server.explain.path;

import java.util.Locale;

/// The stages between a sample and a person, in order.

public enum Stage {
    RULE,
    ALERT,
    ROUTE,
    GROUP,
    MUTING,
    ON_CALL,
    NOTIFICATION;

    /// The name in the API.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The name for people.
    public String title() {
        return Words.sentence(word().replace('-', ' '));
    }

    /// What this stage decided.
    public Finding decided(String text) {
        return new Finding(this, Finding.Kind.DECISION, text);
    }

    /// What nearly applied at this stage.
    public Finding missed(String text) {
        return new Finding(this, Finding.Kind.NEAR_MISS, text);
    }

    /// Why this stage caused a notification.
    public Finding triggered(String text) {
        return new Finding(this, Finding.Kind.TRIGGER, text);
    }

    /// How the configuration of this stage differs from an earlier or a written one.
    public Finding differs(String text) {
        return new Finding(this, Finding.Kind.DIFFERENCE, text);
    }
}
