package tocsin.server.flags;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.ColorScheme;
import picocli.CommandLine.Help.IParamLabelRenderer;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tocsin.duration.DurationText;

/// Formats the help like kingpin: each flag with its default, or else with a placeholder.
final class Usage extends Help {
  private static final Set<String> MAIN_FLAGS =
      Set.of(
          "--config.file",
          "--rules",
          "--storage.path",
          "--web.listen-address",
          "--web.external-url",
          "--web.config.file",
          "--cluster.peer",
          "--cluster.peer-name");

  private static final Comparator<String> SECTION_ORDER =
      Comparator.<String, Boolean>comparing(InertFlags.HEADING::equals)
          .thenComparing(String.CASE_INSENSITIVE_ORDER);

  private static final IParamLabelRenderer DEFAULTS =
      new IParamLabelRenderer() {
        @Override
        public Ansi.Text renderParameterLabel(
            ArgSpec argument, Ansi ansi, List<Ansi.IStyle> styles) {
          return ansi.text(
              argument instanceof OptionSpec flag && takesValue(flag) ? "=" + shown(flag) : "");
        }

        @Override
        public String separator() {
          return "=";
        }
      };

  Usage(CommandSpec spec, ColorScheme colors) {
    super(spec, colors);
  }

  @Override
  public IParamLabelRenderer parameterLabelRenderer() {
    return DEFAULTS;
  }

  /// Puts every flag but the main ones into a section. As argument groups, picocli would lay them
  /// out at every start.
  @Override
  public List<ArgGroupSpec> optionSectionGroups() {
    var sections = new TreeMap<String, ArgGroupSpec.Builder>(SECTION_ORDER);
    for (OptionSpec flag : commandSpec().options()) {
      if (!MAIN_FLAGS.contains(flag.longestName())) {
        sections.computeIfAbsent(heading(flag), Usage::section).addArg(flag);
      }
    }
    return sections.values().stream().map(ArgGroupSpec.Builder::build).toList();
  }

  private String heading(OptionSpec flag) {
    for (var mixin : commandSpec().mixins().entrySet()) {
      if (mixin.getValue().optionsMap().containsKey(flag.longestName())) {
        return mixin.getKey();
      }
    }
    return switch (flag.longestName().replaceFirst("\\..*", "")) {
      case "--config", "--tocsin", "--kubernetes" -> "Configuration files";
      case "--query", "--prometheus" -> "Queries";
      default -> "General";
    };
  }

  private static ArgGroupSpec.Builder section(String heading) {
    return ArgGroupSpec.builder().validate(false).heading("%n" + heading + "%n");
  }

  private static boolean takesValue(OptionSpec flag) {
    return flag.arity().max() > 0;
  }

  private static String shown(OptionSpec flag) {
    String value = value(flag);
    return value.isEmpty() ? flag.paramLabel() : value;
  }

  /// The value of a flag as one would write it; empty when it has none.
  static String value(OptionSpec flag) {
    Object value = flag.getValue();
    return switch (value) {
      case null -> "";
      case Duration duration -> DurationText.format(duration);
      case List<?> list -> list.stream().map(String::valueOf).collect(Collectors.joining(","));
      default -> value.toString();
    };
  }
}
