package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import computer.autonet.base.Bytes;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** LLAMA-22. Single quotes stand for double quotes. */
class ClaimedTokensTest {
    private static int[] read(String reply) {
        return ClaimedTokens.read(PieceRows.text(reply.replace('\'', '"')), 3);
    }

    @Test
    void llama22OnlyTheGeneratedTokensCount() {
        assertThat(read("{'text':'ids','prompt_tokens':9,'ids':[4,5]}")).containsExactly(4, 5);
        assertThat(read("{'tokens':[{'id':4,'logprob':0,'top':[{'id':8}]},{'id':5,'top':[]}]}"))
                .containsExactly(4, 5);
    }

    @Test
    void llama22ReadingEndsAtTheLimitOrAnError() {
        assertThat(read("{'ids':[1,2,3,4]}")).containsExactly(1, 2, 3);
        assertThat(read("{'ids':[1,99999999999,3]}")).containsExactly(1);
        assertThat(read("{'ids':[1,2,")).containsExactly(1, 2);
        assertThat(read("[".repeat(100_000))).isEmpty();
    }

    @Test
    void llama22TheLargestFalseReplyTakesLittleMoreMemoryThanItsBytes() {
        Bytes reply = PieceRows.text("{\"tokens\":[" + "{},".repeat(Pieces.MAX_BYTES / 3 - 10) + "{\"id\":7}]}");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(ClaimedTokens.read(reply, 8_192)).containsExactly(7);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(3L * reply.size());
    }
}
