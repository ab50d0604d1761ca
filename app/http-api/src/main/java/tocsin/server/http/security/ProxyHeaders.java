package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Request;
import tocsin.config.web.Authentication.TrustedProxy;
import tocsin.server.http.Caller;

/// Authenticates by the headers of a trusted reverse proxy.
final class ProxyHeaders {
  private ProxyHeaders() {}

  /// Returns empty unless the connection comes from the proxy and the request names a user.
  static Optional<Access> authenticate(Request request, TrustedProxy proxy) {
    List<String> users = values(request, proxy.userHeader()).toList();
    if (!isFromProxy(request, proxy) || users.stream().allMatch(String::isBlank)) {
      return Optional.empty();
    }
    if (users.size() > 1) {
      return Optional.of(
          new Access.Forbidden(
              "the proxy must replace the header %s, not add to it".formatted(proxy.userHeader())));
    }
    List<String> groups =
        proxy.groupsHeader().stream()
            .flatMap(header -> values(request, header))
            .flatMap(value -> Stream.of(value.split(Pattern.quote(proxy.groupsSeparator()))))
            .map(String::strip)
            .toList();
    Access access = Access.byGroups(users.getFirst(), groups, proxy.roles(), Caller.Method.PROXY);
    if (access instanceof Access.Forbidden(String reason)) {
      return Optional.of(new Access.Forbidden(reason + ": the proxy sent the groups " + groups));
    }
    return Optional.of(access);
  }

  /// Uses the socket's address, which no forwarding header can change.
  private static boolean isFromProxy(Request request, TrustedProxy proxy) {
    var socket = request.getConnectionMetaData().getConnection().getEndPoint();
    return socket.getRemoteSocketAddress() instanceof InetSocketAddress peer
        && proxy.addresses().stream().anyMatch(range -> range.contains(peer.getAddress()));
  }

  /// Proxies send UTF-8, and Jetty decodes headers as Latin-1.
  private static Stream<String> values(Request request, String header) {
    return request.getHeaders().getValuesList(header).stream()
        .map(value -> new String(value.getBytes(ISO_8859_1), UTF_8));
  }
}
