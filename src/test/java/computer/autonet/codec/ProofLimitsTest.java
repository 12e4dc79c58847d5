package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.base.Bytes;
import computer.autonet.v1.CertifiedAnswer;
import computer.autonet.v1.PrunedTrie;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ProofLimitsTest {
    @Test
    void proof08SizeFieldsAndNestingAreBoundedBeforeParsing() {
        assertThatThrownBy(() -> CertifiedAnswers.parse(ByteString.copyFrom(new byte[ProofLimits.MAX_BYTES + 1])))
                .hasMessageContaining("more than 4194304 bytes");
        var many = CertifiedAnswer.newBuilder()
                .addRoots(PrunedTrie.newBuilder()
                        .addAllNodes(
                                Collections.nCopies(ProofLimits.MAX_FIELDS, PrunedTrie.Node.getDefaultInstance())));
        assertThatThrownBy(() -> CertifiedAnswers.parse(many.build().toByteString()))
                .hasMessageContaining("fields");
        assertThatThrownBy(() -> CertifiedAnswers.parse(Ids.bytes(Bytes.ofHex("7b".repeat(100_000)))))
                .hasRootCauseMessage("a proof has no groups");
    }
}
