package tocsin.pipeline.internal;

import tocsin.notify.Integration;
import tocsin.receipt.internal.FollowUp;

import java.util.Optional;

/// Finds the [FollowUp] behind the released type of an integration.
public final class IntegrationFollowUp {
    private IntegrationFollowUp() {}

    /// Empty unless the provider reports the outcome of a request later.
    public static Optional<FollowUp> of(Integration integration) {
        return integration.notifier().unwrap(FollowUp.class);
    }
}
