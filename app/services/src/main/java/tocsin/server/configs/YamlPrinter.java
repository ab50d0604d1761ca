package tocsin.server.configs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.emitter.Emitter;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;

/// Prints maps, lists, strings, numbers and booleans as YAML. Every string reads back unchanged,
/// also with the YAML 1.1 parsers of Go.
public final class YamlPrinter {
  private static final DumpSettings SETTINGS =
      DumpSettings.builder()
          .setSplitLines(false)
          .setIndicatorIndent(2)
          .setIndentWithIndicator(true)
          .build();

  /// Texts that no parser takes for another type. The emitter quotes what would be syntax.
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z(]["
              + " -~]*|[0-9][0-9smhdwy]*[smhdwy]");

  /// Lines that a block scalar holds without an indentation indicator.
  private static final Pattern BLOCK = Pattern.compile("[!-~][\\n -~\\p{L}\\p{M}\\p{So}\\p{P}]*");

  private final StringBuilder text = new StringBuilder();
  private final Emitter emitter = new Emitter(SETTINGS, new Output());

  private YamlPrinter() {}

  public static String print(Object value) {
    var printer = new YamlPrinter();
    printer.emitter.emit(new StreamStartEvent());
    printer.emitter.emit(new DocumentStartEvent(false, Optional.empty(), Map.of()));
    printer.add(value);
    printer.emitter.emit(new DocumentEndEvent(false));
    printer.emitter.emit(new StreamEndEvent());
    return printer.text.toString();
  }

  private void add(Object value) {
    switch (value) {
      case Map<?, ?> map -> {
        emitter.emit(
            new MappingStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
        map.forEach((key, each) -> {
          add(key);
          add(each);
        });
        emitter.emit(new MappingEndEvent());
      }
      case List<?> list -> {
        emitter.emit(
            new SequenceStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
        list.forEach(this::add);
        emitter.emit(new SequenceEndEvent());
      }
      case String string -> scalar(string, style(string));
      default -> scalar(value.toString(), ScalarStyle.PLAIN);
    }
  }

  private static ScalarStyle style(String string) {
    if (PLAIN.matcher(string).matches()) {
      return ScalarStyle.PLAIN;
    }
    return string.contains("\n") && !string.endsWith("\n\n") && BLOCK.matcher(string).matches()
        ? ScalarStyle.LITERAL
        : ScalarStyle.DOUBLE_QUOTED;
  }

  private void scalar(String value, ScalarStyle style) {
    emitter.emit(
        new ScalarEvent(
            Optional.empty(), Optional.empty(), new ImplicitTuple(true, true), value, style));
  }

  private final class Output implements StreamDataWriter {
    @Override
    public void write(String part) {
      text.append(part);
    }

    @Override
    public void write(String part, int from, int length) {
      text.append(part, from, from + length);
    }
  }
}
