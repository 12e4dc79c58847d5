package computer.autonet.terminal.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.profile.ProfilePins.ProofMode;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.testkit.VirtualValidators;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands under a profile that has no pins yet, as earlier releases wrote it. All times are virtual. */
class ProfileConnectionTest {
    private static final SigningKey PAYER = key("payer");
    private static final Hash OTHER = Hash.digest("other");

    private final Genesis genesis = genesis();
    private final VirtualNetwork network = new VirtualNetwork(genesis);
    private final List<String> notes = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private UnaryOperator<GetNetworkResponse.Builder> lie = answer -> answer;
    private boolean withholdsProofs;
    private ByteString falseProof = ByteString.EMPTY;
    private ProfileStore store;
    private ProfilePins pins;

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private static Genesis genesis() {
        var funds = new TreeMap<Identity, Amount>();
        Stream.of("payer", "one", "two").forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(10_000)));
        return new Genesis(
                "pinned",
                KnownVersions.latest(),
                1,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                List.of());
    }

    @BeforeEach
    void saveProfile(@TempDir Path folder) throws IOException {
        store = new ProfileStore(folder);
        pins = ProfilePins.of(store, "lab");
        Files.writeString(store.createFolder("lab").resolve("profile.json"), "{\"gateway\":\"a.test:1\"}");
    }

    private VirtualValidators validators() {
        var validators = new VirtualValidators(network, List.of(key("one"), key("two")));
        validators.certify();
        return validators;
    }

    private GatewayAddress place() throws IOException {
        return GatewayAddress.of(store, store.read("lab"));
    }

    private Session open(GatewayAddress place) {
        notes.clear();
        calls.clear();
        place.sendNotesTo(notes::add);
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    if (arguments[0] instanceof GetNetworkRequest request) {
                        return network.gateway()
                                .getNetwork(request)
                                .thenApply(shown -> lie.apply(shown.toBuilder()).build());
                    }
                    return withholdsProofs && method.getName().equals("getCertifiedState")
                            ? CompletableFuture.completedFuture(GetCertifiedStateResponse.newBuilder()
                                    .setServesProofs(!falseProof.isEmpty())
                                    .setProof(falseProof)
                                    .build())
                            : method.invoke(network.gateway(), arguments);
                });
        return place.session(gateway, Duration.ofMinutes(1), network.clock, () -> {});
    }

    private void pay(GatewayAddress place) {
        open(place).submit(PAYER, new AccountCommand.Transfer(OTHER, Amount.ofTokens(1)));
    }

    private Amount received(GatewayAddress place) {
        Session session = open(place);
        return session.await(session.client().account(OTHER)).state().balance();
    }

    private Optional<Hash> checkpoint() throws IOException {
        return store.read("lab").checkpoint();
    }

    @Test
    void invite16NothingIsSignedForAnotherNetworkThanTheFirstOrByAFalseClock() throws IOException {
        pay(place());
        assertThat(notes).singleElement().asString().contains("trusting a.test:1 for balances");

        lie = answer -> answer.setNetworkId(Ids.bytes(OTHER));
        assertThatThrownBy(() -> pay(place())).hasMessageStartingWith("WRONG_NETWORK: gateway a.test:1");
        assertThat(calls).doesNotContain("submit");
        GatewayAddress unlisted = place();
        unlisted.gateway = "b.test:1";
        assertThat(open(unlisted).client().verifies()).isFalse();
        assertThat(notes).singleElement().asString().contains("trusting b.test:1 for balances");
        lie = answer -> answer.setNowMillis(
                answer.getNowMillis() + Duration.ofMinutes(11).toMillis());
        assertThatThrownBy(() -> pay(place())).hasMessageStartingWith("CLOCK_SKEW: gateway a.test:1");
        assertThat(calls).doesNotContain("submit");
        assertThatThrownBy(open(place())::nowMillis).hasMessageStartingWith("CLOCK_SKEW");
        assertThat(received(place())).isEqualTo(Amount.ofTokens(1));
    }

    @Test
    void invite17OnlyAPracticeNetworkOnThisMachineIsTrustedWithoutANote() throws IOException {
        Path profile = store.folder("lab").resolve("profile.json");
        Files.writeString(profile, "{\"gateway\":\"127.0.0.1:1\"}");
        pay(place());
        assertThat(notes)
                .containsExactly("note: trusting 127.0.0.1:1 for balances and other network state,"
                        + " because it gives no recent proof of them");

        pins.put(ProfilePins.PRACTICE, "data/practice");
        pay(place());
        assertThat(notes).isEmpty();

        Files.writeString(profile, "{\"gateway\":\"a.test:1\"}");
        pay(place());
        assertThat(notes).singleElement().asString().startsWith("note: trusting a.test:1");
    }

    @Test
    void aGatewayWhoseClockIsBehindGetsASignature() throws IOException {
        lie = answer ->
                answer.setNowMillis(answer.getNowMillis() - Duration.ofHours(1).toMillis());
        assertThat(open(place()).nowMillis()).isLessThan(network.clock.millis());

        // Here the time is false, so the signatures have expired.
        assertThatThrownBy(() -> pay(place())).hasMessageStartingWith("EXPIRED");
        assertThat(received(place())).isEqualTo(Amount.ZERO);
    }

    @Test
    void invite16TheFirstCommandToPinANameWins() throws IOException {
        Session early = open(place());
        open(place()).pins().require("name/acme", "first");

        early.pins().require("name/acme", "first");
        assertThatThrownBy(() -> early.pins().require("name/acme", "second"))
                .hasMessageStartingWith("PIN_CHANGED")
                .hasMessageContaining("save lab --unpin name/acme");
    }

    @Test
    void invite17AFalseProofEndsACommandThatWouldRunWithoutOne() {
        withholdsProofs = true;
        falseProof = ByteString.copyFromUtf8("forged");
        assertThatThrownBy(() -> pay(place())).hasMessageStartingWith("GATEWAY_LIED: gateway a.test:1");
        assertThat(calls).doesNotContain("submit");
    }

    @Test
    void invite17OnceAProfileHasSeenProofsOnlyItsUserCanDoWithout() throws IOException {
        validators();
        withholdsProofs = true;
        assertThat(open(place()).client().verifies()).isFalse();
        withholdsProofs = false;
        pay(place());
        assertThat(pins.proofs()).isEqualTo(ProofMode.REQUIRED);
        assertThat(received(place())).isEqualTo(Amount.ofTokens(1));
        assertThat(notes).singleElement().asString().startsWith("waiting for a checkpoint");

        withholdsProofs = true;
        assertThatThrownBy(() -> received(place())).hasMessageStartingWith("PROOF_UNAVAILABLE: gateway a.test:1");
        GatewayAddress trusting = place();
        trusting.trustsGateway = true;
        assertThat(received(trusting)).isEqualTo(Amount.ofTokens(1));
        assertThat(notes).singleElement().asString().contains("note: trusting", "--trust-gateway");
    }

    @Test
    @Tag("faults")
    void invite17AGatewayReplacesNoCheckpointAndStoppedValidatorsAreNotRequired() throws IOException {
        VirtualValidators validators = validators();
        Profile old = store.read("lab");
        store.write(old.withCheckpoint(OTHER));
        assertThat(open(place()).client().verifies()).isFalse();
        assertThat(String.join("\n", notes)).contains("note: trusting", "warning: ", "CHECKPOINT_UNTRUSTED");
        assertThat(checkpoint()).contains(OTHER);

        store.write(old);
        validators.pause(true);
        network.pass(Duration.ofHours(1).toMillis());
        pay(place());
        assertThat(pins.proofs()).isEqualTo(ProofMode.AUTO);
    }

    @Test
    void invite18EvenATransferAdvancesAnOldCheckpoint() throws IOException {
        VirtualValidators validators = validators();
        pay(place());
        Optional<Hash> first = checkpoint();
        pay(place());
        assertThat(calls).doesNotContain("getCertifiedState");

        validators.certify();
        network.pass(SavedCheckpoint.REFRESH_MILLIS);
        pay(place());
        assertThat(checkpoint()).isPresent().isNotEqualTo(first);
        assertThat(calls).as("the validators are cached").doesNotContain("readEntries");
    }

    @Test
    void invite18ASlowCommandUndoesNeitherANewerCheckpointNorTheUsersChoice() throws IOException {
        pins.reset(OTHER, true);
        var slow = new SavedCheckpoint(store, store.read("lab"));
        var fast = new SavedCheckpoint(store, store.read("lab"));
        assertThat(advance(fast, 8)).isTrue();
        assertThat(advance(slow, 7)).isFalse();
        assertThat(advance(slow, 9)).isTrue();
        store.write(store.read("lab").withCheckpoint(OTHER));
        assertThat(advance(slow, 10)).isFalse();
        assertThat(checkpoint()).contains(OTHER);
        store.delete("lab");
        assertThat(advance(slow, 11)).isFalse();
        assertThat(store.folder("lab")).doesNotExist();
    }

    @Test
    void invite18ARunningServerTakesTheFirstCheckpointThatAnotherCommandSaves() throws IOException {
        pins.reset(OTHER, true);
        var server = new SavedCheckpoint(store, store.read("lab"));
        assertThat(server.trusted()).isEmpty();
        assertThat(advance(new SavedCheckpoint(store, store.read("lab")), 8)).isTrue();
        assertThat(server.trusted().map(TrustedCheckpoint::id)).contains(Hash.digest("checkpoint 8"));
    }

    private static boolean advance(SavedCheckpoint saved, long number) {
        return saved.advance(OTHER, number, TrustedCheckpoint.of(Hash.digest("checkpoint " + number)), 0);
    }

    @Test
    @Tag("faults")
    void invite18AProfileThatCannotBeWrittenStillVerifies() throws IOException {
        Hash invited = validators().certify().id();
        store.write(store.read("lab").withCheckpoint(invited));
        Files.writeString(store.folder("lab").resolve(SavedCheckpoint.CACHE), "{");
        // Unlike a file mode, this also stops root.
        Files.createDirectory(store.root().resolve(".lock"));

        pay(place());
        assertThat(received(place())).isEqualTo(Amount.ofTokens(1));

        assertThat(String.join("\n", notes)).contains("read-only", "waiting").doesNotContain("note: trusting");
        assertThat(checkpoint()).contains(invited);
    }
}
