package computer.autonet.port.market;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowRoot;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commitment to rows, and the evidence for one of them. */
class AnswerRowsTest {
    private static final Hash SUBJECT = Hash.digest("function");
    private static final Hash SEED = new RequestSecret(Salt.of(new byte[Salt.SIZE])).rowSeed();

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    private static Bytes bytes(Random random) {
        byte[] bytes = new byte[random.nextInt(20)];
        random.nextBytes(bytes);
        return Bytes.of(bytes);
    }

    private static List<RowLeaf> piece(Random random) {
        int rows = 1 + random.nextInt(40);
        return AnswerRows.of(
                SUBJECT,
                SEED,
                Pieces.request(Stream.generate(() -> bytes(random)).limit(rows).toList()),
                Pieces.answer(Stream.generate(() -> new Pieces.Row(random.nextBoolean() ? "" : "E", bytes(random)))
                        .limit(rows)
                        .toList()));
    }

    /** Python's hashlib gave these roots from the specification. Stored receipts depend on them. */
    @Test
    void market33TheRootHasFixedBytes() {
        Bytes request = Pieces.request(List.of(Bytes.ofHex("61"), Bytes.EMPTY));
        Bytes answer = Pieces.answer(List.of(Pieces.Row.of(Bytes.ofHex("62")), Pieces.Row.error("E")));
        assertThat(AnswerRows.root(AnswerRows.tree(AnswerRows.of(SUBJECT, SEED, request, answer))))
                .isEqualTo(
                        new RowRoot(Hash.ofHex("1e4476cb051538b647e7e0850562dee160c72f3855e9c3d158f6c840af2407b4"), 2));
        assertThat(AnswerRows.root(AnswerRows.tree(AnswerRows.of(SUBJECT, SEED, Bytes.ofHex("61"), Bytes.ofHex("62")))))
                .isEqualTo(
                        new RowRoot(Hash.ofHex("5af41e34078aa60d20b71afea751ce7e49cd6b1202b0a32f00664e4faaaedd30"), 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void market35EvidenceOpensOnlyAsItsOwnRowOfItsOwnSubject(long seed) {
        List<RowLeaf> leaves = piece(new Random(seed));
        MerkleTree tree = AnswerRows.tree(leaves);
        RowRoot root = AnswerRows.root(tree);
        assertThat(leaves).map(RowLeaf::salt).doesNotHaveDuplicates().doesNotContain(SEED);
        for (int row = 0; row < leaves.size(); row++) {
            Bytes evidence = new RowEvidence(leaves.get(row), tree.path(row)).toBytes();
            assertThat(RowEvidence.open(evidence, SUBJECT, root, row)).contains(leaves.get(row));
            assertThat(RowEvidence.open(evidence, Hash.digest("another"), root, row))
                    .isEmpty();
            for (int other = -1; other <= leaves.size(); other++) {
                assertThat(RowEvidence.open(evidence, SUBJECT, root, other).isPresent())
                        .isEqualTo(other == row);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void market35EvidenceWithAChangedMissingOrAddedByteProvesNothing(long seed) {
        var random = new Random(seed);
        List<RowLeaf> leaves = piece(random);
        MerkleTree tree = AnswerRows.tree(leaves);
        int row = random.nextInt(leaves.size());
        byte[] evidence =
                new RowEvidence(leaves.get(row), tree.path(row)).toBytes().toArray();
        for (int at = 0; at < evidence.length; at++) {
            byte[] changed = evidence.clone();
            changed[at] = (byte) (changed[at] ^ (1 + random.nextInt(255)));
            assertThat(List.of(changed, Arrays.copyOf(evidence, at), Arrays.copyOf(evidence, evidence.length + 1)))
                    .as("byte %s", at)
                    .allMatch(forged -> RowEvidence.open(Bytes.of(forged), SUBJECT, AnswerRows.root(tree), row)
                            .isEmpty());
        }
    }
}
