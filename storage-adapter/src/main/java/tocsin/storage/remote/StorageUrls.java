package tocsin.storage.remote;

import java.net.URI;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds API URLs from a storage's base URL, which may have query parameters.
public final class StorageUrls {
  private StorageUrls() {}

  /// Appends a path to the base URL's path, and a query to its parameters. Both are URL-encoded
  /// already.
  public static URI resolve(URI base, String path, @Nullable String query) {
    String parameters =
        Stream.of(base.getRawQuery(), query)
            .filter(part -> part != null && !part.isEmpty())
            .collect(Collectors.joining("&"));
    String prefix = base.toString().replaceFirst("/*([?#].*)?$", "");
    return URI.create(prefix + "/" + path + (parameters.isEmpty() ? "" : "?" + parameters));
  }
}
