package tocsin.server.replay;

import com.google.common.base.Ascii;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.pipeline.DeliveryStatus;
import tocsin.text.MarkdownText;

/// Renders a report as the comment of a pull request.
public final class ReplayMarkdown {
  /// A comment has at most 65,536 characters on GitHub.
  private static final int MAX_ROWS = 30;

  private static final int MAX_LINE = 240;

  /// The places in a mention, a reference or an address at which a word joiner ends its effect. A
  /// backslash would not.
  private static final Pattern LINKED =
      Pattern.compile("(?<=[@#!])(?=\\w)|(?<=:)(?=//)|(?<=www)(?=\\.)");

  private ReplayMarkdown() {}

  private static String escape(String text) {
    String inert = LINKED.matcher(Ascii.truncate(text, MAX_LINE, "…")).replaceAll("\u2060");
    return MarkdownText.escape(inert);
  }

  public static String of(ReplayReport report) {
    ReplaySummary summary = ReplaySummary.of(report);
    var out = new StringBuilder("**" + escape(summary.sentence()) + ".**\n");
    list(summary.details(), out);
    table("Receiver", summary.receivers(), out);
    table("Person", summary.people(), out);
    table("Alert", summary.alerts(), out);
    list(summary.warnings().stream().limit(MAX_ROWS).map("Warning: "::concat).toList(), out);
    return out.append(
            "\n%s. The range is %s to %s.\n"
                .formatted(
                    escape(summary.scope()),
                    DeliveryStatus.time(report.from()),
                    DeliveryStatus.time(report.to())))
        .toString();
  }

  private static void list(List<String> lines, StringBuilder out) {
    out.append(lines.isEmpty() ? "" : "\n");
    lines.forEach(line -> out.append("- ").append(escape(line)).append('\n'));
  }

  private static void table(String what, List<ReplaySummary.Line> lines, StringBuilder out) {
    List<ReplaySummary.Line> changed =
        lines.stream().filter(line -> line.before() != line.after()).limit(MAX_ROWS).toList();
    out.append(changed.isEmpty() ? "" : "\n| " + what + " | Before | After |\n|---|--:|--:|\n");
    changed.forEach(line ->
        out.append(
            "| %s | %d | %d |\n".formatted(escape(line.name()), line.before(), line.after())));
  }
}
