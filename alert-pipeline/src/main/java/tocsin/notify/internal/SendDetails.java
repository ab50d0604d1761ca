package tocsin.notify.internal;

import tocsin.alert.Alert;
import tocsin.history.internal.detail.KeptAlerts;
import tocsin.receipt.internal.Ticket;
import tocsin.receipt.internal.Urgency;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The fields of one request and its result for which `Notification` and `Delivery` have no room.
///
/// They are bound to the thread that calls `Notifier.send`, so they pass through any notifier that
/// wraps another. Read the result's fields once that call has returned.
public final class SendDetails {
    private static final ScopedValue<SendDetails> CURRENT = ScopedValue.newInstance();

    private final SendContext context;
    private final List<String> recipients;
    private Optional<Ticket> ticket = Optional.empty();
    private Optional<KeptAlerts> kept = Optional.empty();
    private List<String> deferred = List.of();
    private String templateError = "";
    private Map<String, String> traceHeaders = Map.of();

    /// A request to all recipients, for whom every alert is new.
    public SendDetails() {
        this(SendContext.FIRST, List.of());
    }

    /// A request that the pipeline has planned.
    ///
    /// @param recipients the only ones to send it to; empty for all
    public SendDetails(SendContext context, List<String> recipients) {
        this.context = context;
        this.recipients = recipients;
    }

    /// Those of the request that this thread is making. A caller that has bound none gets the
    /// defaults.
    public static SendDetails current() {
        return CURRENT.isBound() ? CURRENT.get() : new SendDetails();
    }

    /// Makes the request.
    public <R, X extends Throwable> R during(ScopedValue.CallableOp<R, X> send) throws X {
        return ScopedValue.where(CURRENT, this).call(send);
    }

    public SendContext context() {
        return context;
    }

    /// How much a firing alert needs the recipient.
    public Urgency urgency(Alert alert) {
        return context.urgency().getOrDefault(alert.fingerprint(), Urgency.NEW);
    }

    /// Whether the request is meant for one of the integration's recipients.
    public boolean isFor(String recipient) {
        return recipients.isEmpty() || recipients.contains(recipient);
    }

    /// The W3C trace context of the attempt, as HTTP headers; empty without tracing.
    public Map<String, String> traceHeaders() {
        return traceHeaders;
    }

    public void setTraceHeaders(Map<String, String> headers) {
        traceHeaders = Map.copyOf(headers);
    }

    /// Identifies an accepted request whose outcome will be known later.
    public Optional<Ticket> ticket() {
        return ticket;
    }

    public void setTicket(Ticket accepted) {
        ticket = Optional.of(accepted);
    }

    /// Which alerts the payload had, if it left some out.
    public Optional<KeptAlerts> kept() {
        return kept;
    }

    public void setKept(KeptAlerts alerts) {
        kept = Optional.of(alerts);
    }

    /// The recipients that the server deferred while it accepted others.
    public List<String> deferred() {
        return deferred;
    }

    public void setDeferred(List<String> addresses) {
        deferred = List.copyOf(addresses);
    }

    /// Why a template failed, so that its field was replaced or left empty; empty if none did.
    public String templateError() {
        return templateError;
    }

    public void setTemplateError(String error) {
        templateError = error;
    }
}
