package tocsin.integration.internal;

import tocsin.http.Answers;
import tocsin.notify.Delivery;
import tocsin.receipt.internal.FollowUp;

import java.io.IOException;

/// What the follow-ups of integrations share.
public final class FollowUps {
    private FollowUps() {}

    /// Describes an I/O error without its URL, which can hold a token.
    public static FollowUp.Failed failed(IOException error) {
        return new FollowUp.Failed(
                switch (Answers.trouble(error)) {
                    case Delivery.TryLater later -> later.cause();
                    case Delivery.Refused refused -> refused.cause();
                    case Delivery.Delivered delivered -> delivered.reply();
                });
    }
}
