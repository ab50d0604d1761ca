package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The versions of a stored document, newest first.
public record VersionsResponse(List<Version> versions) {
  public record Version(
      String id,
      String author,
      Instant time,
      boolean deleted,
      boolean concurrent,
      String text,
      Map<String, String> templates) {}
}
