package computer.autonet.terminal;

import computer.autonet.terminal.output.OutputOptions;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out help texts in 100 columns, with flags grouped by {@link Topic}. */
public final class HelpLayout {
    static final int WIDTH = 100;

    private static final String OWN = "Options";
    /** Of {@link OutputOptions} and of picocli's own flags. */
    public static final String LAST = "Output and help";

    private HelpLayout() {}

    /** Gives the shape to a command and all below it. */
    public static void apply(CommandLine command) {
        command.setUsageHelpWidth(WIDTH);
        sections(command);
    }

    private static void sections(CommandLine command) {
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        if (command.getCommandSpec().positionalParameters().stream().anyMatch(argument -> !argument.hidden())) {
            usage.parameterListHeading("%nArguments:%n");
        }
        usage.commandListHeading("%nCommands:%n");
        if (usage.footer().length > 0) {
            usage.footerHeading("%n");
        }
        command.getSubcommands().values().forEach(HelpLayout::sections);
    }

    private static String options(Help help) {
        Map<String, List<OptionSpec>> topics = new LinkedHashMap<>();
        List<OptionSpec> common = commonOptions(help.commandSpec());
        topics.put(OWN, new ArrayList<>());
        for (OptionSpec option : help.commandSpec().options()) {
            if (option.group() == null && !common.contains(option)) {
                topics.computeIfAbsent(topic(option), topic -> new ArrayList<>())
                        .add(option);
            }
        }
        List<OptionSpec> last = topics.remove(LAST);
        var text = new StringBuilder();
        if (!common.isEmpty()) {
            section(
                    text,
                    "Common options",
                    help.optionListExcludingGroups(
                            common, help.createDefaultLayout(), null, help.parameterLabelRenderer()));
            List<OptionSpec> more = topics.remove(OWN);
            text.append(help.createHeading("%nMore flags follow, by topic: %s.%n", String.join("; ", topics.keySet())));
            section(text, "More options", help.optionListExcludingGroups(more));
        }
        topics.forEach((topic, options) -> section(text, topic, help.optionListExcludingGroups(options)));
        text.append(help.optionListGroupSections());
        section(text, LAST, last == null ? "" : help.optionListExcludingGroups(last));
        return text.toString();
    }

    private static List<OptionSpec> commonOptions(CommandSpec command) {
        return Stream.ofNullable(command.userObject())
                .flatMap(object -> Stream.ofNullable(object.getClass().getAnnotation(CommonOptions.class)))
                .flatMap(common -> Stream.of(common.value()))
                .map(command::findOption)
                .toList();
    }

    private static void section(StringBuilder text, String topic, String lines) {
        if (!lines.isEmpty()) {
            text.append(String.format("%n%s:%n", topic)).append(lines);
        }
    }

    private static String topic(OptionSpec option) {
        if (option.userObject() instanceof String heading) {
            return heading;
        }
        Class<?> owner = null;
        if (option.userObject() instanceof Field field) {
            owner = field.getDeclaringClass();
        } else if (option.userObject() instanceof Parameter) {
            return OWN;
        }
        if (owner == null) {
            return OWN;
        }
        if (owner.getName().startsWith("picocli.")) {
            return LAST;
        }
        Topic topic = owner.getAnnotation(Topic.class);
        return topic == null ? OWN : topic.value();
    }
}
