package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.cli.train.TrainCommand;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class TrainFlagsTest {
    /** These choose the call, the output or the connection. */
    private static final Set<String> NOT_OPTIONS = Set.of(
            "--help",
            "--version",
            "--json",
            "--estimate",
            "--detach",
            "--dry-run",
            "--gateway",
            "--ca",
            "--client-certificate",
            "--timeout",
            "--keystore",
            "--password-file");

    @Test
    void everyFlagOfTrainSetsTheLibrarysOptionWithTheSameNameAndValue() {
        List<OptionSpec> flags = new CommandLine(new TrainCommand())
                .getCommandSpec().options().stream()
                        .filter(flag -> !NOT_OPTIONS.contains(flag.longestName()))
                        .toList();

        assertThat(flags).hasSizeGreaterThan(50).allSatisfy(flag -> {
            String value = sample(flag);
            TrainSettings settings = ParsedFlags.of(flag.longestName() + "=" + value);
            assertThat(settings.given()).map(TrainOption::flag).containsExactly(flag.longestName(), "--keystore");
            TrainOption<?> option = settings.given().get(0);
            assertThat(settings.get(option).toString()).containsIgnoringCase(value);
        });
    }

    @Test
    void everyOptionHasItsOwnMethodInTheLibrary() {
        assertThat(TrainOption.flags())
                .filteredOn(option -> !TrainOption.CALLS.contains(option))
                .map(option ->
                        option == TrainOption.MEMBER ? "members" : option.flag().replace("-", ""))
                .isSubsetOf(Stream.of(TrainOptions.class.getMethods())
                        .map(method -> method.getName().toLowerCase(Locale.ROOT))
                        .toList());
    }

    @Test
    void anOptionByItsFlagNeedsAValueOfItsType() {
        TrainOptions options = TrainOptions.withoutData();

        assertThat(options.option("--aggregation", "trimmed-mean").settings.get(TrainOption.AGGREGATION))
                .isEqualTo(Aggregation.TRIMMED_MEAN);
        assertThatThrownBy(() -> options.option("--aggregation", "append")).hasMessageContaining("give one of fedavg");
        assertThatThrownBy(() -> options.option("--rounds", "3")).hasMessageContaining("Integer");
        assertThatThrownBy(() -> options.option("--estimate", true)).hasMessageContaining("no option");
    }

    private static String sample(OptionSpec flag) {
        if (flag.type().isEnum()) {
            return flag.type().getEnumConstants()[1].toString();
        }
        if (flag.type() == boolean.class) {
            return "true";
        }
        return List.of("--challenge-window", "--piece-time", "--joining-time").contains(flag.longestName())
                ? "7m"
                : "7";
    }

    @Test
    void aSwitchOrListCanBeTakenBackWithoutChangingTheOriginal() {
        TrainOptions remote = TrainOptions.withoutData().confidential(true).members("bob");

        assertThat(remote.confidential(false).members().settings.given()).isEmpty();
        assertThat(remote.settings.given()).containsExactly(TrainOption.CONFIDENTIAL, TrainOption.MEMBER);
    }
}
