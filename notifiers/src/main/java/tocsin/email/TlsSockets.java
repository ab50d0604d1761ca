package tocsin.email;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import tocsin.http.Tls;
import tocsin.http.TlsContexts;

/// Adds TLS to a connection and verifies the server according to `tls_config`.
final class TlsSockets extends SSLSocketFactory {
  private final SSLSocketFactory factory;
  private final Tls tls;
  private final String host;
  private final PlainSockets sockets;

  TlsSockets(Tls tls, String host, PlainSockets sockets)
      throws IOException, GeneralSecurityException {
    this.factory = TlsContexts.shared(tls).getSocketFactory();
    this.tls = tls;
    this.sockets = sockets;
    this.host = tls.serverName().orElse(host);
  }

  @Override
  public Socket createSocket(Socket plain, String toHost, int port, boolean autoClose)
      throws IOException {
    sockets.add(plain);
    var socket = (SSLSocket) factory.createSocket(plain, host, port, autoClose);
    SSLParameters parameters = socket.getSSLParameters();
    if (!tls.insecureSkipVerify()) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    if (!tls.versions().isEmpty()) {
      parameters.setProtocols(tls.versions().toArray(String[]::new));
    }
    parameters.setServerNames(TlsContexts.serverNames(host));
    socket.setSSLParameters(parameters);
    return socket;
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return factory.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return factory.getSupportedCipherSuites();
  }

  @Override
  public Socket createSocket(String toHost, int port) {
    throw onlyLayered();
  }

  @Override
  public Socket createSocket(String toHost, int port, InetAddress from, int fromPort) {
    throw onlyLayered();
  }

  @Override
  public Socket createSocket(InetAddress to, int port) {
    throw onlyLayered();
  }

  @Override
  public Socket createSocket(InetAddress to, int port, InetAddress from, int fromPort) {
    throw onlyLayered();
  }

  private static UnsupportedOperationException onlyLayered() {
    return new UnsupportedOperationException("only layered sockets are supported");
  }
}
