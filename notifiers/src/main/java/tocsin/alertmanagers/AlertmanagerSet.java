package tocsin.alertmanagers;

import java.time.Duration;
import java.util.List;
import tocsin.http.HttpSettings;
import tocsin.relabel.RelabelRule;

/// One item of `alertmanagers`: targets with the same discovery and HTTP settings. Each receives
/// every alert.
///
/// @param relabel `relabel_configs`, applied to targets
/// @param alertRelabel `alert_relabel_configs`, applied to alerts
/// @param multiTenant whether an alert's team is sent in the header `X-Scope-OrgID`, and not as a
///   label
public record AlertmanagerSet(
    Endpoint endpoint,
    HttpSettings http,
    List<Discovery> discoveries,
    List<RelabelRule> relabel,
    List<RelabelRule> alertRelabel,
    boolean multiTenant) {

  /// Copies the lists.
  public AlertmanagerSet {
    discoveries = List.copyOf(discoveries);
    relabel = List.copyOf(relabel);
    alertRelabel = List.copyOf(alertRelabel);
  }

  /// The settings of each target before relabelling.
  ///
  /// @param scheme `http` or `https`
  /// @param pathPrefix the prefix of `/api/v2/alerts`
  /// @param timeout for one request
  public record Endpoint(String scheme, String pathPrefix, Duration timeout) {}
}
