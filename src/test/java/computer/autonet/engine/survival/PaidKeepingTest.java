package computer.autonet.engine.survival;

import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.EVE;
import static computer.autonet.gateway.Settlers.account;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.codec.StorageCodec.Wish;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.port.storage.StoredBlob;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.agreement.AgreementState.Keeper;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that keeps a blob for pay, with a committee whose beacons it cannot foresee. */
@Tag("faults")
class PaidKeepingTest {
    private static final SigningKey KEEPER = Settlers.key("keeper");
    private static final Hash NETWORK = Settlers.GENESIS.networkId();
    private static final ProcessId COMMITTEE = ProcessId.committee(NETWORK);
    private static final Amount PRICE = Amount.ofTokens(2);
    private static final Amount BOND = Amount.ofTokens(10);

    @TempDir
    Path folder;

    private static <T> T get(CompletionStage<T> answer) {
        return Local.await(answer, 60);
    }

    private static Claim claim(Wish wish) {
        Bytes signed = StorageCodec.sign(ADA, NETWORK, wish, System.currentTimeMillis());
        return ((Read.Valid<Claim>) StorageCodec.claim(signed, NETWORK)).value();
    }

    /** What the members of the committee do, whenever a beacon is wanted. */
    private static void handIn(NetworkClient client) {
        CommitteeState state = get(client.committee()).state();
        for (SigningKey member : List.of(ADA, EVE)) {
            if (state.awaited().contains(member.identity())) {
                Bytes proof = DerivedKeys.vrf(member, account(member), 0)
                        .prove(state.beacon().nextInput(NETWORK))
                        .proof();
                var unused = get(client.submit(member, COMMITTEE, new CommitteeCommand.HandIn(state.epoch(), proof)));
            }
        }
    }

    /** A blob of three shards, and an agreement that pays for them. */
    private record Paid(ProcessId agreement, AgreementTerms terms, Hash firstShard, Wish unpaid) {
        static Paid found(LiveNode node, NetworkClient client) {
            for (SigningKey member : List.of(ADA, EVE)) {
                for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                    get(client.submit(
                            member, account(member), AccountCommand.RegisterKey.derived(use, member, NETWORK, 0)));
                }
                get(client.submit(
                        member,
                        account(member),
                        CommitteeCommand.Enrol.stake(COMMITTEE, Amount.ofTokens(500), node.clock.millis())));
            }
            get(client.submit(EVE, account(EVE), Settlers.transfer(KEEPER, "50")));

            var content = new byte[400_000];
            new Random(1).nextBytes(content);
            Wish wish =
                    Wish.spread(BlobId.of(content), content.length, new Policy(2, 1), node.clock.millis() + 600_000);
            var chunks = new SubmissionPublisher<byte[]>();
            StoredBlob stored = get(node.storage.access().storage().put(claim(wish), 0, reader -> {
                chunks.subscribe(reader);
                chunks.submit(content);
                chunks.close();
            }));

            var terms = new AgreementTerms(
                    List.of(new KeptBlob(
                            stored.manifest().root(), stored.manifest().layout().chunks(), List.of(0, 2, 1))),
                    3,
                    PRICE,
                    BOND,
                    20,
                    14_000,
                    4,
                    7_000);
            ProcessId agreement = get(client.submit(
                            ADA,
                            account(ADA),
                            new AccountCommand.Create(
                                    new AgreementCommand.Found(ADA.identity(), terms), terms.whole(), Asset.ATN)))
                    .created()
                    .get(0);
            get(node.storage.access().storage().prolong(claim(wish.paidBy(agreement.hash()))));
            return new Paid(agreement, terms, stored.manifest().shards().get(0), wish);
        }

        /** Who has the first place now; on a machine that is too slow for its audits nobody may. */
        Optional<Keeper> firstKeeper(NetworkClient client) {
            var state = (AgreementState) KindCodec.of(AgreementRules.KIND)
                    .stateFromProto(get(client.process(agreement, 0, 0)).state());
            return Optional.ofNullable(state.standing().orElseThrow().keepers().get(0));
        }
    }

    /** While members of the committee make the beacons that are wanted. */
    private static void await(NetworkClient client, Paid paid, BooleanSupplier reached) throws InterruptedException {
        long deadline = Patience.until(60);
        while (!reached.getAsBoolean()) {
            assertThat(System.nanoTime()).as("%s", paid.firstKeeper(client)).isLessThan(deadline);
            handIn(client);
            new CountDownLatch(1).await(200, TimeUnit.MILLISECONDS);
        }
    }

    private static boolean hasEarned(NetworkClient client, int places) {
        return get(client.account(KEEPER.identity().address()))
                .state()
                .total()
                .covers(Amount.ofTokens(50).plus(PRICE.share(places, 1)));
    }

    /** A disk on which a bit of the first shard changes whenever somebody is about to read it. */
    private record FailingDisk(KeptShards shards, Path file, AtomicBoolean fails) implements KeptShards {
        @Override
        public Set<Hash> agreements() {
            return shards.agreements();
        }

        @Override
        public boolean keeps(AgreementTerms terms, int place) {
            return shards.keeps(terms, place);
        }

        @Override
        public CompletionStage<ShardSample> sample(Hash manifest, int shard, long chunk) {
            if (shard == 0 && fails.get()) {
                try {
                    byte[] bytes = Files.readAllBytes(file);
                    bytes[bytes.length / 2] ^= 1;
                    Files.write(file, bytes);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return shards.sample(manifest, shard, chunk);
        }
    }

    /** Of the right blob: no chunk of it could ever be shown, and the keeper would be charged at each audit. */
    private static AgreementTerms lie(AgreementTerms terms, long chunks, int places) {
        KeptBlob blob = terms.blobs().get(0);
        return new AgreementTerms(
                List.of(new KeptBlob(blob.manifest(), chunks, List.of())),
                places,
                terms.price(),
                terms.bond(),
                terms.periods(),
                terms.periodMillis(),
                terms.samples(),
                terms.answerMillis());
    }

    @Test
    void agree02Agree06Agree07Stor09ANodeIsPaidForWhatItShowsAndChargedForWhatIsDamaged() throws Exception {
        try (var node = new LiveNode(folder)) {
            var client =
                    new NetworkClient(new NodeGateway(node.endpoint, Materializer.createMaterializer(node.system)));
            Paid paid = Paid.found(node, client);
            long chunks = paid.terms().blobs().get(0).chunks();
            assertThat(node.storage.shards().keeps(paid.terms(), 0)).isTrue();
            assertThat(node.storage.shards().keeps(lie(paid.terms(), chunks + 1, 3), 0))
                    .isFalse();
            assertThat(node.storage.shards().keeps(lie(paid.terms(), chunks, 4), 0))
                    .isFalse();
            Path shard = folder.resolve("shards").resolve(paid.firstShard().toHex());
            byte[] right = Files.readAllBytes(shard);
            var disk = new FailingDisk(node.storage.shards(), shard, new AtomicBoolean());
            try (var keeping = new PaidKeeping(client, KEEPER, disk, Amount.ZERO, () -> true)) {
                await(client, paid, () -> hasEarned(client, 3));
            }
            // Audits are still answered after a claim without the agreement and a restart.
            get(node.storage.access().storage().prolong(claim(paid.unpaid())));
            assertThat(disk.agreements()).isEmpty();
            try (var keeping = new PaidKeeping(client, KEEPER, disk, Amount.ZERO, () -> true)) {
                disk.fails().set(true);
                await(
                        client,
                        paid,
                        () -> paid.firstKeeper(client)
                                        .filter(keeper -> keeper.silences() > 0
                                                && !keeper.bond().covers(BOND))
                                        .isPresent()
                                && hasEarned(client, 4));
                disk.fails().set(false);
                await(
                        client,
                        paid,
                        () -> paid.firstKeeper(client)
                                .filter(keeper -> keeper.silences() == 0)
                                .isPresent());
                assertThat(shard).as("made anew").hasBinaryContent(right);
            }
        }
    }
}
