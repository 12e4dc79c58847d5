package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.content;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.peer.storage.Storers.Storer;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.v1.Answer;
import computer.autonet.v1.AppendSegments;
import computer.autonet.v1.FinishShard;
import computer.autonet.v1.NoteManifest;
import computer.autonet.v1.OfferShard;
import computer.autonet.v1.Question;
import computer.autonet.v1.ReadSegment;
import computer.autonet.v1.ReadTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that lies about shards is refused, each time with the reason, and nothing of what it sent stays. */
class LyingLettersTest {
    private static final ByteString TRANSFER = ByteString.copyFrom(new byte[16]);

    @TempDir
    Path folder;

    private static String reason(Storer node, Question.Builder question) {
        Answer answer = MutatedQuestionsTest.answer(
                node, MutatedQuestionsTest.letter(question.build().toByteString()));
        return answer.hasRefused() ? answer.getRefused().getReason() : "";
    }

    private static Question.Builder offer(Claim claim, int shard) {
        return Question.newBuilder()
                .setOfferShard(OfferShard.newBuilder()
                        .setKeep(Ids.bytes(claim.signed()))
                        .setShard(shard)
                        .setTransfer(TRANSFER));
    }

    private static Question.Builder append(int segment, byte[] content) {
        return Question.newBuilder()
                .setAppendSegments(AppendSegments.newBuilder()
                        .setTransfer(TRANSFER)
                        .setFirst(segment)
                        .addContents(ByteString.copyFrom(content)));
    }

    private static Question.Builder finish(computer.autonet.v1.Manifest manifest) {
        return Question.newBuilder()
                .setFinishShard(FinishShard.newBuilder().setTransfer(TRANSFER).setManifest(manifest));
    }

    @Test
    void stor03Stor07WrongOrCutOffShardsAndImpossibleManifestsAreRefused() throws IOException {
        try (var net = new Storers(folder, 1)) {
            Storer node = net.all.get(0);
            byte[] content = content(600_000);
            Claim claim = claim(ADA, content, "2+1");
            Layout layout = claim.layout();
            var code = new StripeCode(layout.policy());
            int cut = (int) layout.start(1);
            List<byte[][]> stripes = List.of(
                    code.segments(Arrays.copyOf(content, cut)),
                    code.segments(Arrays.copyOfRange(content, cut, content.length)));
            var manifest = new Manifest(
                    claim.blob(),
                    layout.size(),
                    layout,
                    IntStream.range(0, 3)
                            .mapToObj(shard -> ShardTree.of(stripes.stream()
                                            .map(stripe -> ShardTree.segment(stripe[shard]))
                                            .toList())
                                    .root())
                            .toList(),
                    List.of(),
                    Zones.ANY);
            var right = StorageCodec.toProto(manifest);
            byte[] first = stripes.get(0)[0];
            byte[] last = stripes.get(1)[0];

            for (long padding : new long[] {-1, 150_001}) {
                Question.Builder padded = offer(claim, 0);
                padded.getOfferShardBuilder().setPadding(padding);
                assertThat(reason(node, padded)).isEqualTo("MALFORMED");
            }
            assertThat(reason(node, offer(claim, 3))).isEqualTo("MALFORMED");
            assertThat(reason(node, offer(claim(ADA, content, "2+1", 1), 0))).isEqualTo("EXPIRED");
            assertThat(reason(node, append(0, first))).isEqualTo("NO_SUCH_TRANSFER");

            assertThat(reason(node, offer(claim, 0))).isEmpty();
            assertThat(reason(node, append(1, last))).as("the second one first").isEqualTo("WRONG_SEGMENT");
            assertThat(reason(node, append(0, Arrays.copyOf(first, first.length + 1))))
                    .isEqualTo("WRONG_SEGMENT");
            assertThat(reason(node, append(0, first))).isEmpty();
            assertThat(reason(node, finish(right))).as("its end is missing").isEqualTo("WRONG_SHARD");

            byte[] changed = last.clone();
            changed[7] ^= 1;
            assertThat(reason(node, offer(claim, 0))).isEmpty();
            assertThat(reason(node, append(0, first))).isEmpty();
            assertThat(reason(node, append(1, changed))).isEmpty();
            assertThat(reason(node, append(2, last))).as("one too many").isEqualTo("WRONG_SEGMENT");
            assertThat(reason(node, finish(right))).as("one bit differs").isEqualTo("WRONG_SHARD");

            for (Consumer<computer.autonet.v1.Manifest.Builder> absurd :
                    List.<Consumer<computer.autonet.v1.Manifest.Builder>>of(
                            it -> it.setSize(Long.MAX_VALUE),
                            it -> it.setSize(-1),
                            it -> it.setData(0),
                            it -> it.setParity(1_000),
                            it -> it.setPacked(700_000),
                            it -> it.setPacked(8_191),
                            it -> it.addCuts(262_000),
                            it -> it.addCuts(-1),
                            it -> it.clearShards())) {
                var made = right.toBuilder();
                absurd.accept(made);
                assertThat(reason(node, offer(claim, 0))).isEmpty();
                assertThat(reason(node, finish(made.build()))).as("%s", made).isIn("MALFORMED", "WRONG_SHARD");
                assertThat(reason(
                                node,
                                Question.newBuilder()
                                        .setNoteManifest(NoteManifest.newBuilder()
                                                .setManifest(made)
                                                .setKeep(Ids.bytes(claim.signed())))))
                        .as("%s", made)
                        .isEqualTo("MALFORMED");
            }
            var none = Ids.bytes(manifest.root());
            assertThat(reason(
                            node,
                            Question.newBuilder()
                                    .setReadSegment(ReadSegment.newBuilder().setManifest(none))))
                    .isEqualTo("NO_SUCH_SHARD");
            assertThat(reason(
                            node,
                            Question.newBuilder()
                                    .setReadTree(ReadTree.newBuilder().setManifest(none))))
                    .isEqualTo("NO_SUCH_SHARD");
            assertThat(node.shards()).isEmpty();
            assertThat(net.stat(0, claim.blob())).isEmpty();

            assertThat(reason(node, offer(claim, 0))).isEmpty();
            assertThat(reason(node, append(0, first))).isEmpty();
            assertThat(reason(node, append(1, last))).isEmpty();
            assertThat(reason(node, finish(right))).as("the truth is taken").isEmpty();
        }
    }
}
