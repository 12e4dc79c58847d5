package computer.autonet.service.cloud;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.adapter.workload.WorkloadPacker;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RollBook;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.testkit.HybridKeys;
import computer.autonet.testkit.ManualLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A simulated network with one deployment and a circle in which two must sign. The same calls always give the same logs. */
final class CircleLedger {
    static final SigningKey ALICE = HybridKeys.of("alice");
    static final SigningKey BOB = HybridKeys.of("bob");
    static final SigningKey CAROL = HybridKeys.of("carol");
    static final SigningKey DAVE = classical("dave");
    static final SigningKey ERIN = classical("erin");
    static final SigningKey FARM = classical("farm");
    static final long LIFE_MILLIS = 3_600_000;

    final ManualLedger ledger;
    final RewritingGateway gateway;
    final ProcessId circle;
    final ProcessId deployment;
    private final Map<Hash, byte[]> blobs = new ConcurrentHashMap<>();

    CircleLedger(Law law) {
        ledger = new ManualLedger(genesis(law));
        gateway = new RewritingGateway(ledger, blobs);
        List<Identity> members = Stream.of(ALICE, BOB, CAROL, DAVE, ERIN)
                .map(SigningKey::identity)
                .toList();
        circle = created(
                DAVE,
                account(DAVE),
                new AccountCommand.Create(
                        new DaoCommand.Found(DAVE.identity(), "ops", "", charter(2), members),
                        Amount.ofTokens(100),
                        Asset.ATN));
        deployment = created(
                DAVE, account(DAVE), new AccountCommand.Create(new DeploymentCommand.Found(DAVE.identity(), circle)));
    }

    static Genesis genesis(Law law) {
        var funds = new TreeMap<Identity, Amount>();
        Stream.of(DAVE, ERIN, FARM).forEach(key -> funds.put(key.identity(), Amount.ofTokens(1_000)));
        return new Genesis(
                "circles", law, 1, funds, Tables.empty(), classical("treasury").identity(), List.of(DAVE.identity()));
    }

    static ComputeOffer offer(ProcessId circle) {
        return new ComputeOffer(Set.of(circle), Map.of(), 1, 1_024, 2, 4, Amount.ZERO, Amount.ofTokens(1));
    }

    static ApprovedTerms terms(Path folder, String program, Consumer<byte[]> upload) throws IOException {
        Path app = Files.createDirectories(folder.resolve(program));
        Files.writeString(app.resolve("program"), program);
        WorkloadManifest manifest =
                WorkloadPacker.pack(app, WorkloadSettings.parse("{\"command\": [\"" + program + "\"]}"), upload);
        Amount one = Amount.ofTokens(1);
        return new ApprovedTerms(manifest.id(), 1, 1, one, one, 60_000, 60_000, Optional.empty(), List.of());
    }

    static SigningKey classical(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    /** Changes of the circle wait for a second. */
    static Charter charter(int threshold) {
        return new Charter(
                new Electorate.Named(),
                new Procedure.Signatures(threshold, LIFE_MILLIS),
                0,
                1_000,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(100)),
                86_400_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    ProcessId account(SigningKey key) {
        return ProcessId.owned(
                Kind.ACCOUNT, ledger.genesis.networkId(), key.identity().address());
    }

    SealedEntry submit(SigningKey key, ProcessId target, Command command) {
        SealedEntry entry = ledger.submit(key, target, command);
        ledger.settle();
        return entry;
    }

    private ProcessId created(SigningKey key, ProcessId target, Command command) {
        SealedEntry entry = submit(key, target, command);
        return Receipt.of(target, entry.draft(), entry.hash()).created().get(0);
    }

    DeploymentState state() {
        return ledger.state(deployment, DeploymentState.class);
    }

    Hash pin() {
        return new CloudClient(new NetworkClient(gateway.api())).signers(circle).pin(circle);
    }

    /** The approval of the next version, whose program has this name. */
    Measure build(Path folder, String program, long lifeMillis) throws IOException {
        ApprovedTerms terms = terms(folder, program, blob -> blobs.put(Hash.digest(blob), blob));
        return new Measure.Entrust(DeploymentCommand.Approve.lock(
                deployment, state().version() + 1, terms, terms.price(), ledger.nowMillis + lifeMillis));
    }

    ProcessId propose(SigningKey author, Measure measure) {
        return created(
                author,
                circle,
                new DaoCommand.Propose("Measure", "", "", List.of(new Alternative("", List.of(measure)))));
    }

    BoundCommand vote(SigningKey member, ProcessId proposal, int choice) {
        Motion motion = ledger.state(proposal, ProposalState.Put.class).motion();
        RollBook book = RollBook.of(
                motion, ledger.log(circle).stream().map(SealedEntry::draft).toList());
        return new BoundCommand(
                new ProposalCommand.Vote(
                        List.of(choice), book.entry(member.identity()).orElseThrow()),
                VoteDigests.of(motion));
    }

    void sign(ProcessId proposal, SigningKey... members) {
        for (SigningKey member : members) {
            submit(member, proposal, vote(member, proposal, 1));
        }
    }

    void adopt(Measure measure, SigningKey... members) {
        sign(propose(DAVE, measure), members);
        ledger.elapse(2_000);
    }
}
