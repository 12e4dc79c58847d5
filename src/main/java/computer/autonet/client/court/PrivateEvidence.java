package computer.autonet.client.court;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.Disclosure;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.TrialState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The evidence of a private trial, as far as one reader can open it (TRIAL-07). Parties encrypt what they bring to one another, and any
 * of them gives the jurors who are drawn the salts of all exhibits: so nobody can withhold what speaks against it. A salt must fit the
 * shares beside the content, so that jurors read what the parties do.
 */
public final class PrivateEvidence {
    private static final byte[] UNKNOWN = new byte[Salt.SIZE];

    private final List<Optional<Salt>> salts;
    private final List<Optional<Shown>> exhibits;

    private PrivateEvidence(List<Optional<Salt>> salts, List<Optional<Shown>> exhibits) {
        this.salts = salts;
        this.exhibits = exhibits;
    }

    /**
     * An exhibit that the reader can open.
     *
     * @param toAll whether all parties can, too; otherwise one of them could not answer it
     */
    @SuppressWarnings("ArrayRecordComponent") // Files have megabytes; one copy is enough.
    public record Shown(byte[] content, boolean toAll) {}

    /** @param most bytes of an exhibit; longer ones are not read */
    public static CompletionStage<PrivateEvidence> read(
            NetworkClient client, SigningKey reader, TrialState.Opened trial, long most) {
        return read(client, reader, trial, most, number -> true);
    }

    /** The same for the exhibits whose index is {@code wanted}; the others are not fetched, and count as absent. */
    public static CompletionStage<PrivateEvidence> read(
            NetworkClient client, SigningKey reader, TrialState.Opened trial, long most, IntPredicate wanted) {
        List<BlobId> evidence = trial.evidence().stream()
                .map(Exhibit::blob)
                .flatMap(Optional::stream)
                .toList();
        List<BlobId> disclosed =
                trial.disclosures().stream().map(Disclosure::keys).toList();
        long frame = SealedContent.frame(trial.matter().parties().size());
        long ring = SealedContent.frame(
                        trial.panels().isEmpty() ? 0 : trial.panel().seats().size())
                + (long) Salt.SIZE * evidence.size();
        return Readers.own(client, reader)
                .thenCompose(own -> Readers.histories(client, trial.matter().parties())
                        .thenCompose(parties -> fetch(client, disclosed, ring, number -> true)
                                .thenCombine(
                                        fetch(client, evidence, most + frame, wanted),
                                        (rings, exhibits) ->
                                                opened(SealedContent.with(own), parties, rings, exhibits))));
    }

    /** The disclosures that a juror of the present panel can open. In a challenge they are the evidence itself (MARKET-35). */
    public static CompletionStage<List<Bytes>> disclosed(
            NetworkClient client, SigningKey juror, TrialState.Opened trial, long most) {
        List<BlobId> blobs = trial.disclosures().stream().map(Disclosure::keys).toList();
        long frame = SealedContent.frame(trial.panel().seats().size());
        return Readers.own(client, juror)
                .thenCombine(
                        fetch(client, blobs, most + frame, number -> true),
                        (own, found) -> found.stream()
                                .flatMap(Optional::stream)
                                .flatMap(blob -> open(blob, SealedContent.with(own)).stream())
                                .map(Bytes::of)
                                .toList());
    }

    private static CompletionStage<List<Optional<byte[]>>> fetch(
            NetworkClient client, List<BlobId> blobs, long most, IntPredicate wanted) {
        return Readers.all(IntStream.range(0, blobs.size())
                .<CompletionStage<Optional<byte[]>>>mapToObj(number -> wanted.test(number)
                        ? client.getBlob(blobs.get(number), most)
                                .thenApply(Optional::of)
                                .exceptionally(absent -> Optional.empty())
                        : CompletableFuture.completedFuture(Optional.empty()))
                .toList());
    }

    /** @param parties the hashes of all keys that each of them ever had */
    private static PrivateEvidence opened(
            Function<byte[], Optional<Salt>> own,
            List<List<Hash>> parties,
            List<Optional<byte[]>> rings,
            List<Optional<byte[]>> blobs) {
        List<byte[]> given = rings.stream()
                .flatMap(Optional::stream)
                .flatMap(ring -> open(ring, own).stream())
                .toList();
        List<Optional<Salt>> salts = new ArrayList<>();
        List<Optional<Shown>> exhibits = new ArrayList<>();
        for (int number = 0; number < blobs.size(); number++) {
            int from = number * Salt.SIZE;
            List<Salt> known = given.stream()
                    .filter(ring -> ring.length >= from + Salt.SIZE)
                    .map(ring -> Salt.of(Arrays.copyOfRange(ring, from, from + Salt.SIZE)))
                    .toList();
            byte[] blob = blobs.get(number).orElse(UNKNOWN);
            byte[] shares = shares(blob);
            Optional<Salt> salt = Stream.concat(
                            own.apply(shares).stream(), known.stream().filter(each -> SaltShares.are(each, shares)))
                    .findFirst();
            List<Hash> readers = SaltShares.holders(shares);
            boolean toAll = parties.stream().noneMatch(keys -> Collections.disjoint(keys, readers));
            salts.add(salt);
            exhibits.add(open(blob, any -> salt).map(content -> new Shown(content, toAll)));
        }
        return new PrivateEvidence(salts, exhibits);
    }

    private static byte[] shares(byte[] blob) {
        try {
            return SealedContent.shares(new ByteArrayInputStream(blob));
        } catch (IOException e) {
            // Whoever brought it has not sealed it as others do.
            return new byte[0];
        }
    }

    private static Optional<byte[]> open(byte[] blob, Function<byte[], Optional<Salt>> found) {
        var plain = new ByteArrayOutputStream();
        try {
            return SealedContent.open(new ByteArrayInputStream(blob), plain, found)
                    ? Optional.of(plain.toByteArray())
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** In their order; absent is what the reader cannot open, or nobody keeps any more. */
    public List<Optional<Shown>> exhibits() {
        return List.copyOf(exhibits);
    }

    /** What a party gives jurors: 32 bytes for each exhibit, its salt, or zeros if the party cannot open it either. */
    public byte[] keysFor(List<Bytes> jurors) {
        var ring = new ByteArrayOutputStream();
        salts.forEach(salt -> ring.writeBytes(salt.map(Salt::toArray).orElse(UNKNOWN)));
        return SealedContent.seal(ring.toByteArray(), jurors);
    }
}
