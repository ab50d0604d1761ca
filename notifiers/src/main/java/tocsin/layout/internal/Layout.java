package tocsin.layout.internal;

import tocsin.integration.Settings;
import tocsin.labels.Quoting;
import tocsin.notify.Notification;
import tocsin.notify.internal.SendDetails;

import java.util.Optional;

/// The built-in layout of one integration. Thread-safe.
public final class Layout {
    /// The setting, of an integration and in `global`.
    public static final String KEY = "layout";

    private final String externalUrl;
    private volatile Trends trends = Trends.NONE;

    private Layout(String externalUrl) {
        this.externalUrl = externalUrl;
    }

    /// Empty if the integration has Alertmanager's messages.
    public static Optional<Layout> read(Settings settings) {
        String name =
                settings.fields()
                        .parsed(KEY, Layout::checkName)
                        .orElseGet(() -> settings.defaults().text(KEY));
        return name.equals("tocsin")
                ? Optional.of(new Layout(settings.defaults().externalUrl()))
                : Optional.empty();
    }

    /// Returns the name of a layout, or throws [IllegalArgumentException].
    public static String checkName(String name) {
        if (!name.equals("tocsin") && !name.equals("alertmanager")) {
            throw new IllegalArgumentException(
                    "expected tocsin or alertmanager, found " + Quoting.quote(name));
        }
        return name;
    }

    /// Connects it to the samples, which are opened after the configuration is read.
    public void use(Trends source) {
        trends = source;
    }

    /// The message of the request that this thread is making.
    public Message compose(Notification notification) throws InterruptedException {
        return new Composer(notification, SendDetails.current(), externalUrl).compose(trends);
    }
}
