package tocsin.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.receipt.FollowUp;

/// Runs a [Provider]: maps its exceptions to results, removes secrets from them, and records
/// degraded notifications.
public final class ProviderNotifier implements Notifier {
  private static final int MAX_DETAIL_CHARACTERS = 1_000;

  /// An error can contain a proxy's whole error page.
  private static final int MAX_CAUSE_CHARACTERS = 2_500;

  private final Provider provider;
  private final Defaults defaults;
  private final Redaction redaction;
  private final EventSpacing spacing;
  private final Map<Cause, Degradation> latest = new ConcurrentSkipListMap<>();
  private volatile Consumer<Degradation> listener = _ -> {};

  ProviderNotifier(Provider provider, Defaults defaults, Redaction redaction) {
    this.provider = provider;
    this.defaults = defaults;
    this.redaction = redaction;
    this.spacing = new EventSpacing(defaults.network().rules().clock());
  }

  /// The provider that builds and sends the messages.
  public Provider provider() {
    return provider;
  }

  /// Its secrets, secret addresses and server. Integrations that have one in common break together.
  /// They can only be compared, and print no secret.
  public Set<Object> endpoints() {
    var endpoints = new HashSet<Object>();
    provider.server().ifPresent(endpoints::add);
    for (Secret secret : redaction.secrets()) {
      endpoints.add(
          secret.file().map(file -> Secret.in(file.toAbsolutePath().normalize())).orElse(secret));
    }
    endpoints.remove(Secret.of(""));
    return endpoints;
  }

  @Override
  public boolean editsMessages() {
    return provider.editsMessages();
  }

  @Override
  public boolean replacesMessages() {
    return provider.replacesMessages();
  }

  /// A renderer for a message that is not sent, so that its degradations are not recorded.
  ///
  /// @param problems gets them, without secrets
  public Renderer previewRenderer(Notification notification, Consumer<String> problems) {
    return new Renderer(
        notification, defaults, (_, detail) -> problems.accept(redaction.of(detail)));
  }

  /// Sets the listener, which is called on the sending thread once for each cause and attempt.
  public void onDegradation(Consumer<Degradation> listener) {
    this.listener = listener;
  }

  /// The latest degradation of each cause since the configuration was loaded, most serious first.
  public List<Degradation> degradations() {
    return List.copyOf(latest.values());
  }

  @Override
  public SendResult send(SendRequest request) throws InterruptedException {
    Notification notification = request.notification();
    Map<Cause, Set<String>> details = new TreeMap<>();
    var render =
        new Renderer(
            notification,
            defaults,
            (cause, detail) ->
                details.computeIfAbsent(cause, _ -> new LinkedHashSet<>()).add(detail));
    Duration wait = spacing.remaining(notification);
    if (wait.isPositive()) {
      defaults.network().pause(wait);
    }
    SendResult result = attempt(request, render);
    boolean mayHaveArrived =
        result instanceof Delivered || (result instanceof Retryable later && later.inDoubt());
    if (mayHaveArrived && provider.mayReorderEvents()) {
      spacing.accepted(notification);
    }
    details.forEach(this::record);
    return switch (result) {
      case Delivered delivered ->
          delivered
              .withReply(redaction.of(delivered.reply()))
              .withTemplateError(describe(details.getOrDefault(Cause.TEMPLATE_ERROR, Set.of())));
      case Retryable later -> later.saying(safe(later.cause()));
      case Refused(FailureReason reason, String cause) -> new Refused(reason, safe(cause));
    };
  }

  private SendResult attempt(SendRequest request, Renderer render) throws InterruptedException {
    try {
      return provider.send(request, render);
    } catch (WordingException e) {
      return new Refused(FailureReason.TEMPLATE_ERROR, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return SendResults.trouble(e);
    }
  }

  /// Shortens an error and removes its secrets.
  private String safe(String cause) {
    return redaction.of(
        cause.length() <= MAX_CAUSE_CHARACTERS
            ? cause
            : cause.substring(0, MAX_CAUSE_CHARACTERS) + "…");
  }

  @Override
  public boolean hasTemplatedTarget() {
    return provider.targetTemplate().contains("{{");
  }

  @Override
  public String target(Notification notification) {
    try {
      return new Renderer(notification, defaults, (_, _) -> {}).exact(provider.targetTemplate());
    } catch (WordingException _) {
      // The send reports the error.
      return "";
    }
  }

  @Override
  public Optional<FollowUp> followUp() {
    return provider instanceof FollowUp followUp ? Optional.of(followUp) : Optional.empty();
  }

  private void record(Cause cause, Set<String> details) {
    var degradation =
        new Degradation(defaults.network().rules().clock().instant(), cause, describe(details));
    latest.put(cause, degradation);
    listener.accept(degradation);
  }

  private String describe(Set<String> details) {
    return details.isEmpty()
        ? ""
        : Cut.toRunes(redaction.of(String.join("; ", details)), MAX_DETAIL_CHARACTERS);
  }
}
