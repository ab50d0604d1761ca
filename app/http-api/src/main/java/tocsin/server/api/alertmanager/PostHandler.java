package tocsin.server.api.alertmanager;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import tocsin.server.http.FastPathHandler;

/// Applies the [Conventions] to a `POST` that bypasses Jersey.
interface PostHandler extends FastPathHandler {
  @Override
  default void checkHeaders(HttpFields request) {
    Conventions.checkAccept(String.join(",", request.getValuesList(HttpHeader.ACCEPT)));
    Conventions.checkContentType(request.get(HttpHeader.CONTENT_TYPE));
  }

  @Override
  default void addHeaders(HttpFields request, HttpFields.Mutable response) {
    Conventions.addHeaders(request.contains(HttpHeader.ORIGIN), response::put);
  }
}
