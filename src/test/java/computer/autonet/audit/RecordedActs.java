package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the exports that {@link CommittedLogsTest} replays. Use it only for a new version of the rules: the exports of a
 * released version are never written again (PROC-15).
 *
 * <p>Run it with the folder of the committed logs and the export of {@code ./autonet demo --rounds 1 --adversary
 * solver:silent}, and put the hashes that it prints into that test.
 */
final class RecordedActs {
    private RecordedActs() {}

    public static void main(String[] arguments) throws IOException {
        Path logs = Path.of(arguments[0]);
        write(network(), logs.resolve("v1/acts"));
        write(new ExportedLogs(new ExportFolder(Path.of(arguments[1]))), logs.resolve("v1/round"));
    }

    private static void write(LogSource source, Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> old = Files.walk(folder)) {
                for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
        // Models and data are large, and no decision reads them.
        var withoutBlobs = new RelayedLogs(source) {
            @Override
            public Optional<byte[]> blob(BlobId id) {
                return source.blob(id).filter(RecordedActs::isBatch);
            }
        };
        new Exporter(withoutBlobs, line -> {}).write(folder);
        System.out.println(folder + " " + Hash.digest(Files.readAllBytes(folder.resolve("manifest.json"))));
    }

    private static boolean isBatch(byte[] blob) {
        try {
            BatchCodec.decode(blob);
            return true;
        } catch (CodecException e) {
            return false;
        }
    }

    /** The scene of the tests of exports, and after it what accounts, mandates, keys and the constitution do. */
    private static KernelNetwork network() {
        var scene = new Scene();
        KernelNetwork network = scene.network;
        network.settle();
        SigningKey owner = scene.keys.get(0);
        SigningKey agent = scene.keys.get(2);
        SigningKey second = scene.keys.get(3);
        ProcessId account = network.account(owner);
        long now = network.nowMillis;

        // Mandates: granted, used, passed on, revoked.
        var mandate = new Mandate(
                agent.identity(),
                List.of(Right.TRANSFER, Right.CREATE, Right.LOCK),
                Optional.empty(),
                Amount.ofTokens(50),
                now,
                now + 3_600_000,
                1,
                Asset.ATN);
        network.submit(owner, account, new AccountCommand.GrantMandate(mandate, 0));
        var passedOn = new Mandate(
                second.identity(),
                List.of(Right.TRANSFER),
                Optional.empty(),
                Amount.ofTokens(5),
                now,
                now + 1_800_000,
                0,
                Asset.ATN);
        network.submit(agent, account, new AccountCommand.GrantMandate(passedOn, 1));
        network.submit(
                agent,
                account,
                new AccountCommand.TransferUnder(1, second.identity().address(), Amount.ofTokens(3), Asset.ATN));
        network.submit(
                agent,
                account,
                new AccountCommand.CreateUnder(
                        1, new ProjectCommand.Found(owner.identity(), scene.terms), Amount.ofTokens(10), Asset.ATN));
        network.submit(
                agent,
                account,
                new AccountCommand.LockUnder(
                        1,
                        new AccountCommand.Lock(
                                scene.project,
                                "errand",
                                Asset.ATN,
                                Amount.ofTokens(1),
                                now + 60_000,
                                Optional.empty())));
        network.submit(owner, account, new AccountCommand.RevokeMandate(1));
        network.settle();

        // A further key, registered with its proof and revoked.
        Bytes wallet = Bytes.of(second.identity().address().toArray());
        Hash message = KeyProof.message(network.genesis.networkId(), owner.identity(), KeyUse.OWNER, wallet, 0);
        network.submit(
                owner,
                account,
                new AccountCommand.RegisterKey(KeyUse.OWNER, wallet, Optional.of(KeyProof.by(second, message))));
        network.submit(owner, account, new AccountCommand.RevokeKey(KeyUse.OWNER));

        // A second project, in which the host of a proposer's turn is away when that ends.
        SealedEntry founding = network.submit(
                owner,
                account,
                new AccountCommand.Create(
                        new ProjectCommand.Found(owner.identity(), scene.terms), Amount.ofTokens(500), Asset.ATN));
        ProcessId other = founding.draft().outbox().get(0).receiver();
        network.settle();
        List<Role> roles = List.of(
                Role.PROPOSER,
                Role.SOLVER,
                Role.SOLVER,
                Role.SOLVER,
                Role.COORDINATOR,
                Role.COORDINATOR,
                Role.COORDINATOR,
                Role.AGGREGATOR);
        for (int i = 0; i < roles.size(); i++) {
            SigningKey key = scene.keys.get(i + 1);
            network.submit(
                    key,
                    network.account(key),
                    ProjectCommand.Join.stake(other, roles.get(i), Amount.ofTokens(2_000), network.nowMillis));
            network.settle();
        }
        scene.beacon();
        SigningKey proposer = scene.keys.get(1);
        network.nowMillis += 60_000;
        network.pass(0);
        for (int tick = 0; tick < 60; tick++) {
            network.pass(1_001);
            var silent = Tables.at(
                    network.state(other, ProjectState.Founded.class).roster(),
                    new MemberKey(Role.PROPOSER, proposer.identity()));
            if (silent.away()) {
                network.submit(proposer, other, new ProjectCommand.Attend(Role.PROPOSER, true));
            }
        }
        // Nobody proposed in any attempt, so the project has paused.
        network.submit(owner, other, new ProjectCommand.Resume());
        network.submit(
                scene.keys.get(5),
                network.owned(Kind.COORDINATOR, scene.keys.get(5).identity().address()),
                new CoordinatorCommand.Enlist(List.of(scene.project)));
        network.settle();
        network.submit(agent, scene.project, new ProjectCommand.Attend(Role.SOLVER, false));
        network.submit(agent, scene.project, new ProjectCommand.Attend(Role.SOLVER, true));
        network.submit(agent, scene.project, new ProjectCommand.Leave(Role.SOLVER));
        for (int attempt = 0; attempt < 60; attempt++) {
            network.pass(1_001);
        }
        network.submit(owner, scene.project, new ProjectCommand.Close());
        network.settle();
        network.nowMillis += 400_000_000;
        network.pass(0);
        AccountState staked = network.state(network.account(agent), AccountState.class);
        network.submit(
                agent,
                network.account(agent),
                new AccountCommand.Withdraw(staked.locks().firstKey()));

        // The constitution: a text is proposed, and its guardian decides.
        ProcessId constitution = network.owned(Kind.CONSTITUTION, network.genesis.networkId());
        network.submit(
                owner,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Clarity", "Say what you mean.", "", Tables.empty(), Optional.empty(), Optional.empty()));
        network.submit(owner, constitution, new ConstitutionCommand.GiveOpinion(1, true, "It helps."));
        network.settle();
        return network;
    }
}
