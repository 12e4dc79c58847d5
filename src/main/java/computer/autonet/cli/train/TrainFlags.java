package computer.autonet.cli.train;

import computer.autonet.cli.project.SafeguardOptions;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.TimeConverters;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Makes a command's flags from the declarations in {@link TrainOption}, and reads what the user gave for them. */
final class TrainFlags {
    private static final String UNESCAPED_COMMA = "(?<!\\\\),";

    private TrainFlags() {}

    /** Adds the flags that the command lacks. */
    static void addTo(CommandSpec command, List<TrainOption<?>> options) {
        for (TrainOption<?> option : options) {
            if (!command.optionsMap().containsKey(option.flag())) {
                command.addOption(flag(option));
            }
        }
    }

    private static OptionSpec flag(TrainOption<?> option) {
        TrainOption.Help help = option.help();
        OptionSpec.Builder flag = OptionSpec.builder(option.flag())
                .userObject(help.topic().heading())
                .description(help.text().replace("%", "%%").replace("{default}", fallback(option)));
        if (option.type() == Boolean.class) {
            return flag.type(boolean.class).initialValue(false).build();
        }
        // An unreadable duration has its own error code, so it stays text here.
        flag.paramLabel(help.label()).type(option.type() == Duration.class ? String.class : option.type());
        if (option.type() == Aggregation.class) {
            flag.converters(new SafeguardOptions.RuleName());
        }
        return (switch (option.syntax()) {
                    case PLAIN -> flag;
                    case NAMES -> flag.auxiliaryTypes(String.class).splitRegex(",");
                    case COLUMNS ->
                        flag.auxiliaryTypes(String.class)
                                .splitRegex(UNESCAPED_COMMA)
                                .splitRegexSynopsisLabel(",");
                    case WORDS ->
                        flag.auxiliaryTypes(String.class).splitRegex(",").arity("1..*");
                    case FLOAT -> flag.type(Float.class);
                    case SHARE -> flag.converters(new ShareConverter());
                    case SECONDS -> flag.converters(new TimeConverters.Seconds());
                })
                .build();
    }

    private static String fallback(TrainOption<?> option) {
        Object value = option.fallback();
        return value instanceof Double number
                ? Float.toString(number.floatValue())
                : String.valueOf(value).toLowerCase(Locale.ROOT);
    }

    /** The values of those options whose flags the user typed. */
    static TrainSettings given(CommandSpec command, List<TrainOption<?>> options) {
        ParseResult parsed = command.commandLine().getParseResult();
        TrainSettings settings = TrainSettings.DEFAULTS;
        for (TrainOption<?> option : options) {
            OptionSpec flag = command.optionsMap().get(option.flag());
            if (flag != null && parsed.hasMatchedOption(flag)) {
                settings = settings.withAny(option, value(option, flag.getValue()));
            }
        }
        return settings;
    }

    private static Object value(TrainOption<?> option, Object parsed) {
        if (option.type() == Duration.class) {
            return Parse.time(option.flag(), parsed.toString());
        }
        if (option.syntax() == TrainOption.Syntax.COLUMNS) {
            return ((List<?>) parsed)
                    .stream().map(name -> name.toString().replace("\\,", ",")).toList();
        }
        return parsed instanceof Float number ? (Object) number.doubleValue() : parsed;
    }
}
