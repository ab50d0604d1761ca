package tocsin.server.replay;

/// The forms in which people read a report.
public enum ReplayFormat {
  TEXT("txt", "text/plain"),
  MARKDOWN("md", "text/markdown"),
  HTML("html", "text/html");

  private final String extension;
  private final String mediaType;

  ReplayFormat(String extension, String mediaType) {
    this.extension = extension;
    this.mediaType = mediaType;
  }

  public String extension() {
    return extension;
  }

  public String mediaType() {
    return mediaType + "; charset=utf-8";
  }

  public String render(ReplayReport report) {
    return switch (this) {
      case TEXT -> ReplayText.of(report);
      case MARKDOWN -> ReplayMarkdown.of(report);
      case HTML -> ReplayHtml.of(report);
    };
  }
}
