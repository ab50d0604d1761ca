package tocsin.server.events;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;
import tocsin.http.Tls;
import tocsin.http.TlsContexts;

/// Applies a `tls_config` to Kafka's connections. Kafka creates it by reflection.
public final class KafkaTls implements SslEngineFactory {
  /// The producer property that holds the [Tls] settings.
  static final String SETTINGS = "tocsin.tls";

  private Tls tls = Tls.DEFAULT;

  @Override
  public void configure(Map<String, ?> properties) {
    tls = (Tls) Objects.requireNonNull(properties.get(SETTINGS));
  }

  @Override
  public SSLEngine createClientSslEngine(String host, int port, String identification) {
    try {
      SSLEngine engine = TlsContexts.of(tls).createSSLEngine(tls.serverName().orElse(host), port);
      engine.setUseClientMode(true);
      var parameters = engine.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm(identification);
      if (!tls.versions().isEmpty()) {
        parameters.setProtocols(tls.versions().toArray(String[]::new));
      }
      engine.setSSLParameters(parameters);
      return engine;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("tls_config: " + e.getMessage(), e);
    }
  }

  @Override
  public SSLEngine createServerSslEngine(String host, int port) {
    throw new UnsupportedOperationException("a producer accepts no connections");
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> properties) {
    return false;
  }

  @Override
  public Set<String> reconfigurableConfigs() {
    return Set.of();
  }

  @Override
  public @Nullable KeyStore keystore() {
    return null;
  }

  @Override
  public @Nullable KeyStore truststore() {
    return null;
  }

  @Override
  public void close() {}
}
