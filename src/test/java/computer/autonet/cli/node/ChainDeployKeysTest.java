package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.AnvilSettings;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ChainDeployKeysTest {
    private static final String DEPLOYER = addresses("9");

    @Test
    void chain10_theDeployersKeyAloneGuardsDepositsOnlyInATest() {
        assertThat(command("").terms(DEPLOYER, 1).guarded()).isFalse();
        assertThat(command("").terms(DEPLOYER, AnvilSettings.LOCAL_CHAIN).guarded())
                .isTrue();
        assertThat(command("--test-keys").terms(DEPLOYER, 1).guarded()).isTrue();
        assertThat(command(seats("1", "1") + " --test-keys").terms(DEPLOYER, 1).guarded())
                .isTrue();
        assertThat(command(seats("123A", "567")).terms(DEPLOYER, 1).committee().seats())
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, both a signer and a referee",
        "1234, 456, both a signer and a referee",
        "123, 567, too few keys",
        "1234, 56, too few keys",
        "12aA, 567, two seats",
        "1230, 567, entry 4 is not",
        "1234, 5z7, --referee: entry 2"
    })
    void chain10_dependentOrMalformedKeysAreRefused(String signers, String referees, String cause) {
        assertThatThrownBy(() -> command(seats(signers, referees)).terms(DEPLOYER, 1))
                .hasMessageContaining(cause);
    }

    @Test
    void aMistypedAddressIsCaughtByItsChecksum() {
        assertThatThrownBy(() -> command(seats("123", "567") + " --signer 0x" + "aA".repeat(20))
                        .terms(DEPLOYER, 1))
                .hasMessageContaining("checksum");
    }

    @Test
    void aMalformedUrlIsNotRepeated() {
        ChainDeployCommand command = command("");
        command.rpc = "wss://127.0.0.1/v3/SECRET key";
        assertThatThrownBy(command::call).hasMessageContaining("RPC_INVALID").hasMessageNotContaining("SECRET");
    }

    private static ChainDeployCommand command(String options) {
        return CommandLine.populateCommand(
                new ChainDeployCommand(),
                ("--rpc unused --wallet unused " + options).strip().split(" ", -1));
    }

    private static String seats(String signers, String referees) {
        return "--signer " + addresses(signers) + " --referee " + addresses(referees);
    }

    /** One address for each character, which is repeated 40 times. */
    private static String addresses(String digits) {
        return digits.chars()
                .mapToObj(digit -> "0x" + Character.toString(digit).repeat(40))
                .collect(Collectors.joining(","));
    }
}
