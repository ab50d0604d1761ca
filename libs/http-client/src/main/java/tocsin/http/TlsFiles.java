package tocsin.http;

import java.util.List;
import java.util.stream.Stream;

/// The versions of the files of a `tls_config`, which show a change without reading them.

record TlsFiles(List<String> versions) {
  static TlsFiles of(Tls tls) {
    return new TlsFiles(
        Stream.of(tls.ca(), tls.certificate(), tls.key())
            .flatMap(each -> each.flatMap(Secret::file).stream())
            .map(FileVersion::of)
            .toList());
  }
}
