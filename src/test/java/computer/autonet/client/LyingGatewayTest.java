package computer.autonet.client;

import static computer.autonet.client.ShownOffer.sign;
import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SignedKeys;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.People;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GetAccountResponse;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.SubmitResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // the gateway hands to the client what its lambda returns
class LyingGatewayTest {
    private static final Hash NETWORK = People.GENESIS.networkId();
    private static final Hash OTHER = Hash.digest("other");
    private static final Hash OWNER = ALICE.identity().address();
    private static final ProcessId ACCOUNT = People.account(ALICE);
    private static final AccountCommand.RegisterKey OWN = registration(ALICE, 0);
    private static final AccountCommand.RegisterKey FOREIGN = registration(BOB, 0);

    private final ActorSystem system = TestSystems.classic("lying");
    private final Materializer materializer = Materializer.createMaterializer(system);
    private final InMemoryNetwork network = new InMemoryNetwork(People.GENESIS, materializer);

    /** Replaces the answers of a gateway's methods, by their names. */
    private final Map<String, Failing.Fault> lies = new ConcurrentHashMap<>();

    private final NetworkClient client = new NetworkClient(new NodeGateway(
            Failing.gateway(
                    network,
                    (method, request, real) -> lies.getOrDefault(method, (name, asked, honest) -> honest.call())
                            .call(method, request, real)),
            materializer));

    @AfterEach
    void end() {
        system.terminate();
    }

    private static AccountCommand.RegisterKey registration(SigningKey key, int changes) {
        return AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key, NETWORK, changes);
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static void refused(String code, String lie, CompletionStage<?> stage) {
        assertThatThrownBy(() -> get(stage), "%s", lie)
                .hasCauseInstanceOf(RefusedException.class)
                .hasMessageContaining(code + ":");
    }

    private <T> void alter(String method, Class<T> type, UnaryOperator<T> change) {
        lies.put(
                method,
                (name, request, real) ->
                        ((CompletionStage<?>) real.call()).thenApply(type::cast).thenApply(change));
    }

    /** The gateway shows this log alone, one entry at a time. */
    private void showLog(ProcessId log, Bytes... entries) {
        lies.put("readEntries", (name, request, real) -> {
            var read = (ReadEntriesRequest) request;
            return Source.from(Stream.of(entries)
                    .filter(entry -> Ids.fromProto(read.getProcess()).equals(log))
                    .skip(read.getFromSlot())
                    .limit(1)
                    .map(entry -> ReadEntriesResponse.newBuilder()
                            .setEntry(Ids.bytes(entry))
                            .build())
                    .toList());
        });
    }

    /** The gateway shows Bob as the account's owner, and his encryption key at a slot. */
    private void showForeignKey(long slot) {
        alter("getAccount", GetAccountResponse.class, response -> {
            var changed = response.toBuilder();
            changed.getAccountBuilder()
                    .setOwner(Ids.bytes(BOB.identity().address()))
                    .getKeysBuilder(0)
                    .getValueBuilder()
                    .getChangesBuilder(0)
                    .setKey(Ids.bytes(FOREIGN.key()))
                    .setFromSlot(slot);
            return changed.build();
        });
    }

    @Test
    void key08ALookupReadsOneEntryAndFollowsReplacementAndRevocation() {
        assertThat(get(Readers.key(client, OWNER))).isEmpty();
        for (int change = 0; change < 5; change++) {
            get(client.submit(ALICE, ACCOUNT, registration(ALICE, change)));
        }
        List<Long> reads = new ArrayList<>();
        lies.put("readEntries", (name, request, real) -> {
            reads.add(((ReadEntriesRequest) request).getMaxEntries());
            return real.call();
        });
        assertThat(get(Readers.key(client, OWNER)))
                .contains(registration(ALICE, 4).key());
        assertThat(reads).containsExactly(1L);

        get(client.submit(ALICE, ACCOUNT, new AccountCommand.RevokeKey(KeyUse.ENCRYPTION)));
        assertThat(get(Readers.key(client, OWNER))).isEmpty();
        assertThat(get(Readers.key(client, OWNER, Hash.digest(OWN.key().toArray()))))
                .contains(OWN.key());
    }

    @Test
    void key08EveryLookupRefusesASwappedKey() {
        showForeignKey(get(client.submit(ALICE, ACCOUNT, OWN)).slot());
        refused("KEY_UNVERIFIED", "current", Readers.key(client, OWNER));
        refused("KEY_UNVERIFIED", "several", Readers.keys(client, List.of(OWNER)));
        refused(
                "KEY_UNVERIFIED",
                "by hash",
                Readers.key(client, OWNER, Hash.digest(FOREIGN.key().toArray())));
    }

    @Test
    void key08OnlyTheOwnersRegistrationForThisAccountAndNetworkCounts() {
        get(client.submit(ALICE, ACCOUNT, OWN));
        showForeignKey(0);
        Bytes genuine = sign(ALICE, NETWORK, ACCOUNT, FOREIGN);
        Map.of(
                        "another account's", sign(BOB, NETWORK, People.account(BOB), FOREIGN),
                        "a forged owner's", sign(BOB, NETWORK, ACCOUNT, FOREIGN),
                        "another network's", sign(ALICE, OTHER, ACCOUNT, FOREIGN),
                        "another target", sign(ALICE, NETWORK, People.account(BOB), FOREIGN),
                        "another use",
                                sign(
                                        ALICE,
                                        NETWORK,
                                        ACCOUNT,
                                        new AccountCommand.RegisterKey(KeyUse.VRF, FOREIGN.key(), Optional.empty())),
                        "a bad signature", ShownOffer.withBadSignature(genuine))
                .forEach((lie, message) -> {
                    showLog(ACCOUNT, ShownOffer.entry(ACCOUNT, message));
                    refused("KEY_UNVERIFIED", lie, Readers.key(client, OWNER));
                });
        showLog(ACCOUNT);
        refused("KEY_UNVERIFIED", "no entry", Readers.key(client, OWNER));
        showLog(ACCOUNT, genuine);
        refused("KEY_UNVERIFIED", "not an entry", Readers.key(client, OWNER));
        showLog(ACCOUNT, ShownOffer.entry(ACCOUNT, genuine));
        assertThat(get(Readers.key(client, OWNER))).contains(FOREIGN.key());
    }

    @Test
    void key08ARegisteredOwnerCannotSignForTheIdentity() {
        get(client.submit(ALICE, ACCOUNT, OWN));
        Bytes root = Bytes.of(BOB.identity().address().toArray());
        KeyProof proof = KeyProof.by(BOB, KeyProof.message(NETWORK, ALICE.identity(), KeyUse.OWNER, root, 0));
        get(client.submit(ALICE, ACCOUNT, new AccountCommand.RegisterKey(KeyUse.OWNER, root, Optional.of(proof))));
        assertThat(get(Readers.key(client, OWNER))).contains(OWN.key());
        refused("NOT_YOURS", "by the rules", client.submit(BOB, ACCOUNT, FOREIGN));

        showForeignKey(0);
        showLog(ACCOUNT, ShownOffer.entry(ACCOUNT, sign(BOB, NETWORK, ACCOUNT, FOREIGN)));
        refused("KEY_UNVERIFIED", "by the client", Readers.key(client, OWNER));
    }

    @Test
    void market17AnOfferedKeyNeedsItsProvidersSignatureForThisMarket() {
        var market = new ProcessId(MarketRules.KIND, Hash.digest("market"));
        for (ShownOffer shown : ShownOffer.all(NETWORK, market)) {
            showLog(shown.log(), ShownOffer.entry(shown.log(), sign(ALICE, NETWORK, ACCOUNT, OWN)), shown.entry());
            var key = SignedKeys.offered(client, market, shown.provider(), ShownOffer.OFFER);
            if (shown.genuine()) {
                assertThat(get(key)).as(shown.name()).isEqualTo(ShownOffer.OFFER.key());
            } else {
                refused("KEY_UNVERIFIED", shown.name(), key);
            }
        }
    }

    @Test
    void market17AStakeIsFoundInAnySlotAndAtOnceNearEitherEnd() {
        var market = new ProcessId(MarketRules.KIND, Hash.digest("market"));
        Bytes stake = ShownOffer.entry(
                ACCOUNT,
                sign(ALICE, NETWORK, ACCOUNT, MarketCommand.Join.lock(market, Amount.ofTokens(1), ShownOffer.OFFER)));
        Bytes other = ShownOffer.entry(ACCOUNT, sign(ALICE, NETWORK, ACCOUNT, OWN));
        alter(
                "getProcess",
                GetProcessResponse.class,
                real -> real.toBuilder()
                        .setHead(real.getHead().toBuilder().setNextSlot(100))
                        .build());
        for (long slot : LongStream.range(0, 100).toArray()) {
            var read = new AtomicInteger();
            lies.put("readEntries", (name, request, real) -> {
                var page = (ReadEntriesRequest) request;
                List<ReadEntriesResponse> entries = LongStream.range(page.getFromSlot(), 100)
                        .limit(page.getMaxEntries())
                        .mapToObj(each -> ReadEntriesResponse.newBuilder()
                                .setEntry(Ids.bytes(each == slot ? stake : other))
                                .build())
                        .toList();
                read.addAndGet(entries.size());
                return Source.from(entries);
            });
            assertThat(get(SignedKeys.offered(client, market, OWNER, ShownOffer.OFFER)))
                    .isEqualTo(ShownOffer.OFFER.key());
            assertThat(read).as("slot %d", slot).hasValueLessThanOrEqualTo(slot < 8 || slot >= 84 ? 24 : 100);
        }
    }

    @Test
    void gate04AReceiptCannotNameAStrangersProcess() {
        var foreign = Ids.toProto(ProcessId.created(Kind.PROJECT, People.account(BOB), 0, 0));
        alter(
                "submit",
                SubmitResponse.class,
                real -> real.toBuilder()
                        .setReceipt(real.getReceipt().toBuilder().addCreated(foreign))
                        .build());
        refused("OUTCOME_UNKNOWN", "created", client.submit(ALICE, ACCOUNT, OWN));
        alter(
                "submit",
                SubmitResponse.class,
                real -> real.toBuilder()
                        .setReceipt(real.getReceipt().toBuilder().setProcess(foreign))
                        .build());
        refused("OUTCOME_UNKNOWN", "target", client.submit(ALICE, ACCOUNT, FOREIGN));
    }

    @Test
    void aClientSignsOnlyForTheNetworkThatItSawFirst() {
        get(client.network());
        client.forgetClock();
        alter(
                "getNetwork",
                GetNetworkResponse.class,
                real -> real.toBuilder().setNetworkId(Ids.bytes(OTHER)).build());
        refused("WRONG_NETWORK", "changed", client.network());
    }
}
