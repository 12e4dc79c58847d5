package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.train.TrainCommand;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class FlagBindingTest {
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
    void everyFlagOfTrainSetsTheLibrarysOptionWithTheSameNameValueAndDefault() {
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
            if (option.fallback() instanceof Number number) {
                assertThat(((Number) flag.initialValue()).doubleValue()).isEqualTo(number.doubleValue());
            } else {
                assertThat(flag.initialValue()).isEqualTo(option.fallback());
            }
        });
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
