package computer.autonet.peer.storage;

import static computer.autonet.peer.storage.Storers.ADA;
import static computer.autonet.peer.storage.Storers.claim;
import static computer.autonet.peer.storage.Storers.content;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Ids;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.codec.StorageCodec;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.Letter;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.v1.AbandonShard;
import computer.autonet.v1.Answer;
import computer.autonet.v1.AppendSegments;
import computer.autonet.v1.AskRequest;
import computer.autonet.v1.DropBlob;
import computer.autonet.v1.FindHeld;
import computer.autonet.v1.FinishShard;
import computer.autonet.v1.ListHeld;
import computer.autonet.v1.Manifest;
import computer.autonet.v1.NoteManifest;
import computer.autonet.v1.OfferShard;
import computer.autonet.v1.Question;
import computer.autonet.v1.Question.VariantCase;
import computer.autonet.v1.ReadSegment;
import computer.autonet.v1.ReadTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a malicious node may write: each letter is refused or answered, and nothing comes of it. */
@Tag("integration")
class MutatedQuestionsTest {
    private static final Ed25519Key MALLORY =
            Ed25519Key.ofSeed(Hash.digest("mallory").toArray());
    private static final int LETTERS = 100_000;

    /** A small blob, for which its owner has signed. */
    private static final Claim OFFERED = claim(ADA, content(5_000), "2+1");

    @TempDir
    Path folder;

    static AskRequest letter(ByteString content) {
        return AskRequest.newBuilder()
                .setLetter(OverlayCodec.toProto(Letter.write(
                        MALLORY,
                        Storers.NETWORK,
                        Bytes.EMPTY,
                        System.currentTimeMillis(),
                        Bytes.EMPTY,
                        Ids.bytes(content))))
                .build();
    }

    static Answer answer(Storers.Storer node, AskRequest request) {
        return OverlayCodec.answer(OverlayCodec.fromProto(
                        node.overlay().ask(request).toCompletableFuture().join().getLetter())
                .content());
    }

    private static String outcome(Answer answer) {
        return answer.hasRefused()
                ? answer.getRefused().getReason()
                : answer.getVariantCase().name();
    }

    /** What a letter asks, without the signatures around it: these take most of the time. */
    private static void ask(Storers.Storer node, byte[] question) {
        try {
            node.overlay()
                    .ask(node.overlay().card(), OverlayCodec.question(Bytes.of(question)))
                    .toCompletableFuture()
                    .join();
        } catch (NodeException | CodecException no) {
            assertThat(no.getMessage()).isNotEmpty();
        } catch (CompletionException later) {
            assertThat(later).cause().isInstanceOfAny(NodeException.class, CodecException.class);
        }
    }

    private static byte[] mutated(byte[] bytes, SplittableRandom random) {
        byte[] changed =
                random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 40)) : bytes.clone();
        for (int i = random.nextInt(4); i >= 0 && changed.length > 0; i--) {
            changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
        }
        return changed;
    }

    private static Question find(BlobId blob) {
        return Question.newBuilder()
                .setFindHeld(FindHeld.newBuilder().setBlob(Ids.bytes(blob.hash())))
                .build();
    }

    /** Questions that a node would answer, about a blob that it keeps and about one of which it is offered a wrong shard. */
    private static List<Question> everyKind(Storers.Storer node, Claim claim, Manifest manifest) {
        var transfer = ByteString.copyFrom(new byte[16]);
        var root = Ids.bytes(StorageCodec.fromProto(manifest).root());
        var wrong = manifest.toBuilder()
                .setBlob(Ids.bytes(OFFERED.blob().hash()))
                .setSize(OFFERED.size())
                .build();
        var stranger = Card.issue(
                MALLORY,
                Storers.NETWORK,
                new HostPort("127.0.0.1", 66),
                "",
                Optional.empty(),
                List.of(),
                System.currentTimeMillis());
        var release = StorageCodec.signRelease(MALLORY, Storers.NETWORK, claim.blob(), System.currentTimeMillis());
        return List.of(
                question(ask -> ask.setGreet(Question.Greet.newBuilder().setCard(OverlayCodec.toProto(stranger)))),
                question(ask -> ask.setGreet(Question.Greet.newBuilder()
                        .setCard(OverlayCodec.toProto(node.overlay().card())))),
                question(ask -> ask.setFindNearest(
                        Question.FindNearest.newBuilder().setKey(OverlayCodec.toProto(stranger.id())))),
                question(ask -> ask.setOfferShard(OfferShard.newBuilder()
                        .setKeep(Ids.bytes(OFFERED.signed()))
                        .setShard(1)
                        .setTransfer(transfer))),
                question(ask -> ask.setAppendSegments(AppendSegments.newBuilder()
                        .setTransfer(transfer)
                        .addContents(ByteString.copyFrom(
                                new byte[(int) OFFERED.layout().shardSize()])))),
                question(ask -> ask.setFinishShard(
                        FinishShard.newBuilder().setTransfer(transfer).setManifest(wrong))),
                question(ask -> ask.setAbandonShard(AbandonShard.newBuilder().setTransfer(transfer))),
                find(claim.blob()),
                question(ask -> ask.setListHeld(
                        ListHeld.newBuilder().setOwner(Ids.bytes(ADA.identity().address())))),
                question(ask -> ask.setReadSegment(
                        ReadSegment.newBuilder().setManifest(root).setShard(1))),
                question(ask ->
                        ask.setReadTree(ReadTree.newBuilder().setManifest(root).setShard(1))),
                question(ask -> ask.setNoteManifest(
                        NoteManifest.newBuilder().setManifest(manifest).setKeep(Ids.bytes(claim.signed())))),
                question(ask -> ask.setDropBlob(DropBlob.newBuilder().setRelease(Ids.bytes(release)))));
    }

    private static Question question(UnaryOperator<Question.Builder> ask) {
        return ask.apply(Question.newBuilder()).build();
    }

    @Test
    void over09Stor07Stor13NoChangedLetterIsBelievedOrEndsTheNode() throws IOException {
        SignatureScheme.hasten();
        try (var net = new Storers(folder, 1)) {
            byte[] content = content(300_000);
            Claim claim = claim(ADA, content, "2+1");
            net.put(0, claim, content);
            var held = net.all.get(0);
            Manifest manifest =
                    StorageCodec.toProto(net.stat(0, claim.blob()).get(0).manifest());
            List<Question> questions = everyKind(held, claim, manifest);
            assertThat(questions)
                    .extracting(Question::getVariantCase)
                    .containsAll(EnumSet.complementOf(EnumSet.of(VariantCase.VARIANT_NOT_SET)));
            assertThat(questions)
                    .as("as they are")
                    .extracting(question -> outcome(answer(held, letter(question.toByteString()))))
                    .containsExactly(
                            "NEAR",
                            "MALFORMED",
                            "NEAR",
                            "DONE",
                            "DONE",
                            "WRONG_SHARD",
                            "NO_SUCH_TRANSFER",
                            "HELD",
                            "HELD",
                            "SEGMENT",
                            "TREE",
                            "DONE",
                            "DONE");
            var random = new SplittableRandom(7);
            for (int i = 0; i < LETTERS; i++) {
                Question question = questions.get(random.nextInt(questions.size()));
                if (i % 10 != 0) {
                    ask(held, mutated(question.toByteArray(), random));
                    continue;
                }
                // Half of these change what is signed, the others the letter around it.
                AskRequest request = letter(question.toByteString());
                if (random.nextBoolean()) {
                    request = letter(ByteString.copyFrom(mutated(question.toByteArray(), random)));
                } else {
                    try {
                        request = AskRequest.parseFrom(mutated(request.toByteArray(), random));
                    } catch (InvalidProtocolBufferException e) {
                        continue;
                    }
                }
                assertThat(answer(held, request).getVariantCase()).isNotEqualTo(Answer.VariantCase.VARIANT_NOT_SET);
            }
            // Some of them were made-up manifests under the owner's true word.
            assertThat(answer(held, letter(find(claim.blob()).toByteString()))
                            .getHeld()
                            .getBlobsList())
                    .hasSizeBetween(2, 5);
            assertThat(net.stat(0, claim.blob())).singleElement().satisfies(stored -> {
                assertThat(stored.claims()).containsExactly(claim);
                assertThat(stored.keepers()).hasSize(3);
            });
            assertThat(net.get(0, BlobId.of(content))).isEqualTo(content);
            assertThat(net.stat(0, OFFERED.blob())).isEmpty();
            assertThat(held.overlay().neighbours()).isEmpty();
        }
    }
}
