package computer.autonet.service.cloud;

import static computer.autonet.service.cloud.CircleLedger.ALICE;
import static computer.autonet.service.cloud.CircleLedger.BOB;
import static computer.autonet.service.cloud.CircleLedger.CAROL;
import static computer.autonet.service.cloud.CircleLedger.DAVE;
import static computer.autonet.service.cloud.CircleLedger.ERIN;
import static computer.autonet.service.cloud.CircleLedger.FARM;
import static computer.autonet.service.cloud.CircleLedger.LIFE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.MessageCodec;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentEvent;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Turn;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.testkit.HybridKeys;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The forger has every classical key: two whole members, the Ed25519 halves of the others, and the provider's own. In place of the
 * validators' keys it has more than they give, since the provider takes every entry as certified. It forks the ledger,
 * holds back its time, and writes entries that no rules would produce.
 */
class PinnedCircleTest {
    private static final String UNSIGNED = "lacks the hybrid signatures";
    private static final SigningKey FRANK = HybridKeys.of("frank");

    @TempDir
    Path folder;

    private CircleLedger network = fork();
    private Hash pin = network.pin();
    private final AtomicLong clock = new AtomicLong(network.ledger.nowMillis);
    private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

    private static CircleLedger fork() {
        return new CircleLedger(KnownVersions.latest());
    }

    private Measure build(String program) throws IOException {
        return network.build(folder, program, LIFE_MILLIS);
    }

    private NetworkClient client() {
        return new NetworkClient(network.gateway.api(), Witness.NONE, new Timer() {
            @Override
            public long millis() {
                return clock.get();
            }

            @Override
            public Executor after(long millis) {
                return MACHINE.after(millis);
            }

            @Override
            public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
                return answer;
            }

            @Override
            public <T> T await(CompletableFuture<T> answer) {
                return answer.join();
            }
        });
    }

    /** Each call is a restart. */
    private PinnedCircle pinned() throws IOException {
        return new PinnedCircle(client(), network.circle, pin, folder, event -> {});
    }

    private String provide() throws Exception {
        return provide(Map.of(network.circle, pinned()), true);
    }

    /** Starts a provider that already has a lease or has no room, and returns what it does first. */
    private String provide(Map<ProcessId, PinnedCircle> circles, boolean leased) throws Exception {
        var address = new HostPort("127.0.0.1", 1);
        ComputeOffer offer = CircleLedger.offer(network.circle);
        try (var ingress = new ReplicaIngress(new HostPort("127.0.0.1", 0), Optional.empty())) {
            var setup = new ComputeProvider.Setup(
                    new CloudClient(client()),
                    FARM,
                    new RecordingSandbox(outcomes::add),
                    ingress,
                    address,
                    offer,
                    folder,
                    Optional.of(id -> network.ledger.log(id).size()),
                    circles,
                    outcomes::add);
            if (leased) {
                network.submit(
                        FARM,
                        network.account(FARM),
                        DeploymentCommand.TakeLease.lock(network.deployment, network.state(), setup.endpoint()));
                assertThat(network.state().leases()).containsKey(FARM.identity());
            }
            outcomes.clear();
            try (var hosted = new HostedDeployment(setup, network.deployment)) {
                network.gateway.deliver();
                hosted.step(leased);
                return String.valueOf(outcomes.poll(leased ? Patience.seconds(30) : 0, TimeUnit.SECONDS));
            }
        }
    }

    /** Writes any messages into a proposal's log as the approvals of Alice and Bob. */
    private void forge(ProcessId proposal, Function<SigningKey, Bytes> messages) {
        for (SigningKey member : List.of(ALICE, BOB)) {
            Bytes raw = messages.apply(member);
            var turn = new Turn(1, network.ledger.nowMillis + 60_000);
            // The rules check no digest in a comment, so each message gets into the log whatever it names.
            var vote = (ProposalCommand.Vote) network.vote(member, proposal, 1).act();
            var input = new Input.Signed(
                    member.identity().address(),
                    member.identity(),
                    Optional.of(turn),
                    new ProposalCommand.Post("forged", 0, vote.member(), Remark.Side.NEITHER),
                    raw);
            assertThat(network.ledger.handle(proposal, input)).isInstanceOf(Outcome.Record.class);
        }
        network.sign(proposal, DAVE, ERIN);
        network.ledger.elapse(2_000);
    }

    private Bytes message(SigningKey key, ProcessId proposal, Command vote) {
        return MessageCodec.sign(key, network.ledger.genesis.networkId(), proposal, vote, 1, 1)
                .raw();
    }

    private Bytes approval(SigningKey member, ProcessId proposal) {
        return message(member, proposal, network.vote(member, proposal, 1));
    }

    private Bytes withOnlyTheClassicalHalf(SigningKey member, ProcessId proposal) {
        byte[] raw = approval(member, proposal).toArray();
        byte[] signature = HybridKeys.of("forger", member.equals(ALICE) ? "alice" : "bob")
                .sign(((Message) Message.read(raw)).item().signingDigest().toArray());
        System.arraycopy(signature, 0, raw, Short.BYTES, signature.length);
        return Bytes.of(raw);
    }

    @Test
    void cloud15NoForgedApprovalStartsABuild() throws Exception {
        Map<String, BiFunction<SigningKey, ProcessId, Bytes>> forgeries = new TreeMap<>(Map.of(
                "half", this::withOnlyTheClassicalHalf,
                "repeated", (member, id) -> approval(ALICE, id),
                "stranger",
                        (member, id) -> message(member.equals(ALICE) ? ALICE : FRANK, id, network.vote(member, id, 1)),
                "declined", (member, id) -> message(member, id, network.vote(member, id, 0)),
                "unbound",
                        (member, id) ->
                                message(member, id, network.vote(member, id, 1).act())));
        for (var forgery : forgeries.entrySet()) {
            ProcessId proposal = network.propose(DAVE, build(forgery.getKey()));
            forge(proposal, member -> forgery.getValue().apply(member, proposal));
            assertThat(provide(Map.of(), true)).as("without a pin").isEqualTo("started " + forgery.getKey());
            assertThat(provide()).as(forgery.getKey()).contains(UNSIGNED);
        }
        ProcessId genuine = network.propose(DAVE, build("genuine"));
        forge(genuine, member -> approval(member, genuine));
        assertThat(provide()).isEqualTo("started genuine");
    }

    @Test
    void cloud15SignaturesDoNotFitAnotherBuildOrExpiryUnderTheSameId() throws Exception {
        ProcessId proposal = network.propose(DAVE, build("good"));
        var signatures = Map.of(ALICE, approval(ALICE, proposal), BOB, approval(BOB, proposal));
        for (var changed : Map.of("evil", LIFE_MILLIS, "good", 2 * LIFE_MILLIS).entrySet()) {
            network = fork();
            assertThat(network.propose(DAVE, network.build(folder, changed.getKey(), changed.getValue())))
                    .isEqualTo(proposal);
            forge(proposal, member -> Tables.at(signatures, member));
            assertThat(provide()).contains(UNSIGNED);
        }
    }

    @Test
    void cloud17ABuildExpiresByTheProvidersClockAlsoBetweenRestartsOfItsReplica() throws Exception {
        network.adopt(build("first"), ALICE, BOB);
        assertThat(provide()).isEqualTo("started first");
        Sandbox running =
                pinned().permit(network.deployment, network.state()).guard(new RecordingSandbox(outcomes::add));

        clock.addAndGet(LIFE_MILLIS);
        assertThatThrownBy(() -> running.start(new Sandbox.Launch(List.of("first"), Map.of(), 1, 1, 1)))
                .hasMessageContaining("has expired");
        assertThat(provide()).contains("has expired");
    }

    @Test
    void cloud17AnOlderVersionDoesNotStartEvenIfTheNewerOneNeverRanHere() throws Exception {
        network.adopt(build("first"), ALICE, BOB);
        assertThat(provide()).isEqualTo("started first");
        network.adopt(build("second"), ALICE, BOB);
        provide(Map.of(network.circle, pinned()), false);

        network = fork();
        network.adopt(build("first"), ALICE, BOB);
        network.adopt(new Measure.Admit(FRANK.identity()), ALICE, BOB);
        pin = network.pin();
        assertThat(provide()).contains("version 1 is not the newest");
    }

    /** Rewrites each approval in the deployment's log as any number of others. */
    private void showVersions(Function<ActiveVersion, Stream<ActiveVersion>> forger) {
        network.gateway.rewrite(event -> event instanceof DeploymentEvent.Approved approved
                ? forger.apply(approved.version()).<Event>map(DeploymentEvent.Approved::new)
                : Stream.of(event));
    }

    private static ActiveVersion with(ActiveVersion real, ApprovedTerms terms, long untilMillis) {
        return new ActiveVersion(
                terms, real.lock(), untilMillis, real.remaining(), real.target(), real.period(), real.dueMillis());
    }

    @Test
    void cloud15ARewrittenLogNeitherSwapsASignedBuildNorProlongsIt() throws Exception {
        network.adopt(build("evil"), DAVE, ERIN);
        ApprovedTerms evil = network.state().active().orElseThrow().terms();
        network.adopt(build("good"), ALICE, BOB);
        showVersions(Stream::of);
        assertThat(provide()).isEqualTo("started good");

        showVersions(real -> Stream.of(with(real, evil, real.untilMillis())));
        assertThat(provide()).contains(UNSIGNED);

        clock.addAndGet(2 * LIFE_MILLIS);
        showVersions(real -> Stream.of(with(real, real.terms(), real.untilMillis() + 2 * LIFE_MILLIS)));
        assertThat(provide(Map.of(), true)).as("without a pin").isEqualTo("started good");
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud17AnOlderBuildDoesNotReturnUnderAnyVersionNumber() throws Exception {
        ProcessId proposal = network.propose(DAVE, build("first"));
        var signatures = Map.of(ALICE, approval(ALICE, proposal), BOB, approval(BOB, proposal));
        network.sign(proposal, ALICE, BOB);
        ActiveVersion first = network.state().active().orElseThrow();
        network.adopt(build("second"), ALICE, BOB);
        assertThat(provide()).isEqualTo("started second");

        for (int version : List.of(1, 2, 3)) {
            showVersions(real -> Collections.nCopies(real.terms().equals(first.terms()) ? 0 : version, first).stream());
            assertThat(provide())
                    .contains("version " + version + " " + (version == 1 ? "is not the newest" : UNSIGNED));
        }

        showVersions(Stream::of);
        forge(network.propose(DAVE, build("first")), member -> Tables.at(signatures, member));
        assertThat(provide(Map.of(), true)).as("without a pin").isEqualTo("started first");
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud16AMemberThatOnlyTheLogAdmitsCannotSign() throws Exception {
        network.adopt(new Measure.Admit(FRANK.identity()), DAVE, ERIN);
        network.adopt(build("first"), ALICE, FRANK);
        network.gateway.rewrite(event ->
                event instanceof DaoEvent.Executed done && done.number() == 1 ? Stream.empty() : Stream.of(event));
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud16ClassicalKeysChangeNeitherMembersNorThreshold() throws Exception {
        network.adopt(new Measure.Admit(FRANK.identity()), DAVE, ERIN);
        network.adopt(build("first"), ALICE, FRANK);
        assertThat(provide()).contains(UNSIGNED);
        network.adopt(new Measure.Amend(CircleLedger.charter(1)), DAVE, ERIN);
        network.adopt(build("second"), ALICE);
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud16ConcurrentChangesApplyInAnyOrderAndEarlierBuildsStaySigned() throws Exception {
        network.adopt(build("first"), ALICE, BOB);
        ProcessId earlier = network.propose(DAVE, new Measure.Replace(ALICE.identity(), FRANK.identity()));
        network.sign(network.propose(ERIN, new Measure.Expel(BOB.identity())), ALICE, BOB);
        network.ledger.elapse(100);
        network.sign(earlier, ALICE, BOB);
        network.ledger.elapse(2_000);
        assertThat(provide()).isEqualTo("started first");
        pin = network.pin();
        assertThat(provide()).isEqualTo("started first");

        network.adopt(new Measure.Amend(CircleLedger.charter(1)), CAROL, FRANK);
        network.adopt(build("second"), FRANK);
        assertThat(provide()).isEqualTo("started second");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cloud16ARemovedMemberDoesNotReturnWithAnOlderLog(boolean leaves) throws Exception {
        network.adopt(new Measure.Admit(FRANK.identity()), ALICE, BOB);
        if (leaves) {
            network.submit(FRANK, network.circle, new DaoCommand.Leave());
        } else {
            network.adopt(new Measure.Expel(FRANK.identity()), ALICE, BOB);
        }
        pinned().catchUp();

        network = fork();
        network.adopt(new Measure.Admit(FRANK.identity()), ALICE, BOB);
        network.adopt(build("first"), CAROL, FRANK);
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud15AFailedProposalDoesNotPassUnderALowerThreshold() throws Exception {
        ProcessId failed = network.propose(ERIN, build("first"));
        network.sign(failed, ALICE);
        network.adopt(new Measure.Amend(CircleLedger.charter(1)), ALICE, BOB);
        network.sign(failed, DAVE);
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void cloud16AChangeDoesNotApplyAfterARemovalThatTheProviderMissed() throws Exception {
        network.adopt(new Measure.Expel(CAROL.identity()), DAVE, ERIN);
        network.adopt(new Measure.Amend(CircleLedger.charter(1)), ALICE, BOB);
        network.adopt(new Measure.Admit(CAROL.identity()), DAVE);
        network.adopt(build("first"), CAROL);
        assertThat(provide()).contains(UNSIGNED);
    }

    @Test
    void aWrongPinOrADamagedRecordStopsTheProvider() throws IOException {
        pinned().catchUp();
        pin = Hash.digest("other");
        assertThatThrownBy(() -> pinned().catchUp()).hasMessageStartingWith("PIN_MISMATCH: ");
        for (String damage : List.of("", "{}", "[")) {
            Files.writeString(folder.resolve("circle-" + network.circle.hash().toHex() + ".json"), damage);
            assertThatThrownBy(this::pinned).hasMessageStartingWith("FILE_DAMAGED: ");
        }
    }
}
