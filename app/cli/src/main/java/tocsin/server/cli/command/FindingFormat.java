package tocsin.server.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.TerminalStream;
import tocsin.text.LogText;

/// The forms in which findings are printed.
public enum FindingFormat {
  TEXT,
  JSON,
  /// The workflow commands that GitHub Actions shows beside the lines of a pull request.
  GITHUB;

  private static final Escaper MESSAGE =
      Escapers.builder()
          .addEscape('%', "%25")
          .addEscape('\r', "%0D")
          .addEscape('\n', "%0A")
          .build();

  public String render(List<Finding> findings) {
    return switch (this) {
      case TEXT -> lines(findings, FindingFormat::text);
      case GITHUB -> lines(findings, FindingFormat::annotation);
      case JSON -> {
        ArrayNode all = Json.MAPPER.createArrayNode();
        findings.forEach(each ->
            all.addObject()
                .put("file", each.file())
                .put("line", each.line())
                .put("level", each.level().word())
                .put("code", each.code())
                .put("message", each.message())
                .put("correction", each.correction()));
        yield LogText.lines(all.toPrettyString()) + "\n";
      }
    };
  }

  private static String lines(List<Finding> findings, Function<Finding, String> line) {
    return findings.stream().map(each -> line.apply(each) + "\n").collect(Collectors.joining());
  }

  private static String text(Finding finding) {
    return LogText.lines(
        TerminalStream.oneLine(
            "%s: %s: %s [%s]"
                .formatted(
                    place(finding), finding.level().word(), finding.text(), finding.code())));
  }

  private static String place(Finding finding) {
    return finding.file() + (finding.line() > 0 ? ":" + finding.line() : "");
  }

  /// GitHub shows ten annotations of a level. The others are only in the log, which has no more
  /// than their messages.
  private static String annotation(Finding finding) {
    return "::%s file=%s%s,title=%s::%s"
        .formatted(
            finding.level() == Finding.Level.ADVISORY ? "notice" : finding.level().word(),
            MESSAGE.escape(finding.file()).replace(":", "%3A").replace(",", "%2C"),
            finding.line() > 0 ? ",line=" + finding.line() : "",
            finding.code(),
            MESSAGE.escape(place(finding) + ": " + finding.text()));
  }
}
