package tocsin.server.api.scopes;

import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.http.RequestScope;

/// Confines acknowledgements. An alert outside the scope looks as if it were not firing.
public record ScopedAcks(AckService all) implements AckService {
  @Override
  public List<AckService.Acknowledged> acknowledged() throws InterruptedException {
    return all.acknowledged().stream().filter(each -> isVisible(each.alert())).toList();
  }

  @Override
  public Optional<Alert> firing(Fingerprint alert) throws InterruptedException {
    return all.firing(alert).filter(ScopedAcks::isVisible);
  }

  @Override
  public Optional<AckService.Acknowledged> acknowledge(Fingerprint alert, AckService.Word word)
      throws InterruptedException {
    return isChangeable(alert) ? all.acknowledge(alert, word) : Optional.empty();
  }

  @Override
  public boolean unacknowledge(Fingerprint alert, String by) throws InterruptedException {
    return isChangeable(alert) && all.unacknowledge(alert, by);
  }

  private boolean isChangeable(Fingerprint alert) throws InterruptedException {
    return RequestScope.current().isEmpty() || firing(alert).isPresent();
  }

  private static boolean isVisible(Alert alert) {
    return RequestScope.current().map(scope -> scope.contains(alert.labels())).orElse(true);
  }
}
