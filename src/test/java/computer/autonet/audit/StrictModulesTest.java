package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which modules run as programs, under each rules version. */
class StrictModulesTest {
    private static final SigningKey OWNER = KernelNetwork.key("owner");
    private static final String FULL_TABLE = "70 00 808004";

    private static String sized(String content) {
        String digits = content.replace(" ", "");
        assertThat(digits.length() / 2).as("a size of one byte").isLessThan(128);
        return "%02x".formatted(digits.length() / 2) + digits;
    }

    /** Its {@code handle} runs the instructions, and gives an empty reply. */
    private static byte[] module(String instructions, int tables) {
        String exports = "03 066d656d6f7279 0200 05616c6c6f63 0000 0668616e646c65 0001";
        String code = "02" + sized("00 418008 0b") + sized("00" + instructions + "4200 0b");
        return HexFormat.of()
                .parseHex("0061736d01000000" + "01" + sized("02 60017f017f 60027f7f017e") + "03" + sized("02 00 01")
                        + "04" + sized("%02x".formatted(tables) + FULL_TABLE.repeat(tables)) + "05" + sized("01 00 01")
                        + "07" + sized(exports) + "0a" + sized(code));
    }

    private static Answer firstAnswer(byte[] module, int rulesVersion) {
        var network = new KernelNetwork(List.of(OWNER), Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion));
        network.blobs.put(BlobId.of(module), module);
        List<Tag> tags = List.of(
                new Tag("Data-Protocol", "ao"),
                new Tag("Type", "Process"),
                new Tag("Module", ProgramState.text(BlobId.of(module).hash())));
        Bytes item = DataItem.sign(OWNER, Optional.empty(), Optional.empty(), tags, Bytes.EMPTY)
                .raw();
        network.offer(item);
        network.settle();
        ProcessId program = ((MessageCodec.Accepted) MessageCodec.parse(item)).target(network.genesis.networkId());
        return network.log(program).stream()
                .map(entry -> entry.draft().input())
                .filter(Input.Computed.class::isInstance)
                .map(input -> (ProgramRequest.Computed) ((Input.Computed) input).result())
                .findFirst()
                .orElseThrow()
                .answers()
                .get(0);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the local variable with the gas, 42ff00 2102",
        "the global with the gas, 42ff00 2400",
        "the global with the depth, 4100 2401",
        "a branch past the code that records the gas, 4200 0c01"
    })
    void prog24AModuleThatReachesIntoTheMeterRunsOnlyUnderTheReleasedRules(String name, String instructions) {
        byte[] module = module(instructions, 0);

        assertThat(firstAnswer(module, 3).fault())
                .as(name)
                .startsWith("MODULE_UNUSABLE")
                .contains("a variable or label that it does not have");
        assertThat(firstAnswer(module, 2).fault()).as(name).doesNotContain("MODULE_UNUSABLE");
    }

    @Test
    void prog24AnEndlessLoopThatRefillsItsGasIsNeverStarted() {
        assertThat(firstAnswer(module("0340 42ff00 2102 0c00 0b", 0), 3).fault())
                .startsWith("MODULE_UNUSABLE");
    }

    @Test
    void prog24TablesHaveALimitTogether() {
        assertThat(firstAnswer(module("", 15), 3).fault()).doesNotContain("MODULE_UNUSABLE");
        assertThat(firstAnswer(module("", 16), 3).fault()).contains("more than 1048576 elements together");
        assertThat(firstAnswer(module("", 16), 2).fault()).doesNotContain("MODULE_UNUSABLE");
    }

    @Test
    void prog24AValidModuleGetsTheSameAnswerAndGasAsBefore() {
        byte[] module = module("4101 d070 4164 1a 4108 fc1100", 1);

        assertThat(firstAnswer(module, 3)).isEqualTo(firstAnswer(module, 2));
        assertThat(firstAnswer(module, 3).gas()).isPositive();
    }
}
