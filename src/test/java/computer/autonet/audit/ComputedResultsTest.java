package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Job;
import computer.autonet.toy.calculator.CalculatorKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that others than the calculator have run: PROGRAM = STACK. */
class ComputedResultsTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");

    private final KernelNetwork network = new KernelNetwork(List.of(ALICE));
    private final ProcessId calculator = network.owned(CalculatorKind.CALCULATOR, network.genesis.networkId());

    @TempDir
    private Path temp;

    private Optional<Finding> auditOf(String... programs) {
        for (String program : programs) {
            Bytes body = Bytes.of(program.getBytes(StandardCharsets.US_ASCII));
            network.submit(
                    ALICE,
                    calculator,
                    KindCodec.of(calculator.kind()).command("Run", body).orElseThrow());
        }
        Path folder = temp.resolve("export");
        new Exporter(network, line -> {}).write(folder);
        return new Verifier(new ExportFolder(folder)).verify().problem();
    }

    private static String stack(long number) {
        return " = " + String.format("%016x", number);
    }

    @Test
    void audit08ResultsThatOthersComputedAreComputedAgain() {
        assertThat(auditOf("2 3 +", "7 *" + stack(35), "1 +")).isEmpty();
    }

    @Test
    void proc21Audit08AWrongComputedResultIsFoundByProcessAndSlot() {
        Finding found = auditOf("2 3 +", "7 *" + stack(36), "1 +").orElseThrow();
        assertThat(found.process()).isEqualTo(calculator.toString());
        assertThat(found.slot()).isEqualTo(1);
        assertThat(found.what())
                .contains("the computed result is wrong")
                .contains("0023")
                .contains("0024");
        assertThatThrownBy(() -> Backup.open(temp.resolve("export"))).hasMessageContaining("result is wrong");
        var trusting = new Verifier(new ExportFolder(temp.resolve("export")), Optional.empty(), true);
        assertThat(trusting.verify().problem()).isEmpty();
    }

    @Test
    void audit08WhatAComputationReadsIsExportedWithIt() {
        byte[] data = new byte[1_000];
        network.blobs.put(BlobId.of(data), data);
        assertThat(auditOf("#" + BlobId.of(data) + stack(1_000))).isEmpty();
    }

    @Test
    void audit19AResultThatNeedsALostBlobFailsAnAuditAndNotABackup() {
        assertThat(auditOf("#" + BlobId.of(new byte[1]) + stack(1))).isPresent();
        assertThat(Backup.open(temp.resolve("export")).notCovered())
                .containsExactly("results of " + calculator + " that need a lost blob");
    }

    @Test
    void audit08AComputationThatCannotBeRepeatedDoesNotPass() {
        Finding found = auditOf("#" + BlobId.of(new byte[1]) + stack(1)).orElseThrow();
        assertThat(found.slot()).isZero();
        assertThat(found.what()).contains("cannot process this input");
        assertThat(new Recomputation(id -> Optional.empty())
                        .doubt(new Computation(new Job("oracle-9", Bytes.EMPTY), Bytes.EMPTY))
                        .orElseThrow())
                .contains("this release cannot compute 'oracle-9'");
    }
}
