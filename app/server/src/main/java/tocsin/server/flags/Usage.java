package tocsin.server.flags;

import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.ColorScheme;
import picocli.CommandLine.Help.IParamLabelRenderer;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import tocsin.duration.DurationText;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// Formats the help like kingpin: each flag with its default, or else with a placeholder.
final class Usage extends Help {
    private static final IParamLabelRenderer DEFAULTS =
            new IParamLabelRenderer() {
                @Override
                public Ansi.Text renderParameterLabel(
                        ArgSpec argument, Ansi ansi, List<Ansi.IStyle> styles) {
                    return ansi.text(
                            argument instanceof OptionSpec flag && takesValue(flag)
                                    ? "=" + shown(flag)
                                    : "");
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

    /// Gives each mixin a section. As argument groups, picocli would lay them out at every start.
    @Override
    public List<ArgGroupSpec> optionSectionGroups() {
        return commandSpec().mixins().entrySet().stream()
                .map(mixin -> section(mixin.getKey(), mixin.getValue()))
                .toList();
    }

    private static ArgGroupSpec section(String heading, CommandSpec flags) {
        var section = ArgGroupSpec.builder().validate(false).heading("%n" + heading + "%n");
        flags.options().forEach(section::addArg);
        return section.build();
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
            case List<?> list ->
                    list.stream().map(String::valueOf).collect(Collectors.joining(","));
            default -> value.toString();
        };
    }
}
