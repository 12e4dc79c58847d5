package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.Exporter;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.RefusedException;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Injection;
import computer.autonet.testkit.TestSystems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.AfterEach;

/** A court on a network in memory, with people and language models who can judge there. */
abstract class Courtroom {
    static final Amount FEE = Amount.ofTokens(1);
    static final Amount BOND = Amount.ofTokens(6);
    static final int PEOPLE = 30;

    final ActorSystem system = TestSystems.classic("court");
    final Genesis genesis = genesis(law(), judiciary());
    final InMemoryNetwork network = new InMemoryNetwork(genesis, Materializer.createMaterializer(system));
    final NetworkClient client = new NetworkClient(new NodeGateway(network, Materializer.createMaterializer(system)));
    ProcessId court = new ProcessId(Kind.ACCOUNT, genesis.networkId());

    boolean admitsImages;

    Law law() {
        return Law.FIRST;
    }

    Judiciary judiciary() {
        return Judiciary.NONE;
    }

    static Genesis genesis() {
        return genesis(Law.FIRST);
    }

    static Genesis genesis(Law law) {
        return genesis(law, Judiciary.NONE);
    }

    private static Genesis genesis(Law law, Judiciary judiciary) {
        var allocations = new TreeMap<Identity, Amount>();
        for (int i = 0; i < PEOPLE; i++) {
            allocations.put(key(i).identity(), Amount.ofTokens(1_000));
        }
        return new Genesis(
                "court",
                law,
                1_000_000,
                allocations,
                Tables.empty(),
                key(PEOPLE).identity(),
                List.of(key(0).identity()),
                judiciary);
    }

    @AfterEach
    void end() {
        system.terminate();
    }

    static SigningKey key(int person) {
        return Ed25519Key.ofSeed(Hash.digest("person " + person).toArray());
    }

    ProcessId account(int person) {
        return ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), key(person).identity().address());
    }

    List<ProcessId> act(int person, ProcessId target, Command command) {
        return client.submit(key(person), target, command)
                .toCompletableFuture()
                .join()
                .created();
    }

    void refused(Code code, int person, ProcessId target, Command command) {
        try {
            act(person, target, command);
            throw new AssertionError(target + " took " + command);
        } catch (CompletionException e) {
            assertThat(Causes.of(e))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            refusal -> assertThat(refusal.is(code))
                                    .as(refusal.getMessage())
                                    .isTrue());
        }
    }

    ProcessId create(int founder, int models) {
        return create(founder, models, 60_000);
    }

    ProcessId create(int founder, int models, long evidenceMillis) {
        var terms = new CourtTerms(
                3, FEE, BOND, evidenceMillis, 60_000, 60_000, 60_000, models, admitsImages, List.of(), "");
        return act(
                        founder,
                        account(founder),
                        new AccountCommand.Create(
                                new CourtCommand.Found(key(founder).identity(), "fair", terms), Amount.ZERO, Asset.ATN))
                .get(0);
    }

    void found(int models) {
        court = create(0, models);
        // The last two are the network's committee, which makes beacons.
        for (int member = PEOPLE - 2; member < PEOPLE; member++) {
            for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                act(
                        member,
                        account(member),
                        AccountCommand.RegisterKey.derived(use, key(member), genesis.networkId(), 0));
            }
            act(member, account(member), CommitteeCommand.Enrol.stake(committee(), Amount.ofTokens(500), now()));
        }
    }

    ProcessId committee() {
        return ProcessId.committee(genesis.networkId());
    }

    long now() {
        return client.network().toCompletableFuture().join().nowMillis();
    }

    void enlist(int person, String model) {
        enlist(person, model, 2);
    }

    void enlist(int person, String model, int bonds) {
        lock(person, CourtCommand.Enlist.PURPOSE, BOND.share(bonds, 1), new CourtCommand.Enlist(model));
    }

    void lock(int person, String purpose, Amount amount, computer.autonet.protocol.account.Backed command) {
        act(person, account(person), CourtCommand.lock(court, purpose, amount, now(), command));
    }

    /** Alice (0) has locked 50 ATN for Bob (1), if it is done. */
    ProcessId claim() {
        return claim(Amount.ofTokens(50));
    }

    ProcessId claim(Amount sum) {
        var rulings = List.of(
                new Ruling("yes", Optional.of(key(1).identity().address())), new Ruling("no", Optional.empty()));
        lock(
                0,
                CourtCommand.Claim.PURPOSE,
                FEE.share(3, 1).plus(sum),
                new CourtCommand.Claim("Is it done?", "I say no.", List.of(), rulings, sum));
        return docket().trial();
    }

    CourtState.Founded state() {
        return (CourtState.Founded) network.state(court);
    }

    Docket docket() {
        return Tables.at(state().trials(), state().trials().lastKey());
    }

    TrialState.Opened trial(ProcessId trial) {
        return (TrialState.Opened) network.state(trial);
    }

    /** Members hand in, jurors act, and time goes on when nobody has anything to do. */
    void run(ProcessId trial, Runnable jurors, Stage until) {
        for (int step = 0; step < 1_000 && trial(trial).stage() != until; step++) {
            long before = network.entries();
            handIn();
            jurors.run();
            if (network.entries() == before && trial(trial).stage() != until) {
                network.tickNext();
            }
        }
        assertThat(trial(trial).stage()).isEqualTo(until);
    }

    void handIn() {
        CommitteeState state = client.committee().toCompletableFuture().join().state();
        for (int member = PEOPLE - 2; member < PEOPLE; member++) {
            if (state.awaited().contains(key(member).identity())) {
                Bytes proof = DerivedKeys.vrf(key(member), account(member), 0)
                        .prove(state.beacon().nextInput(genesis.networkId()))
                        .proof();
                act(member, committee(), new CommitteeCommand.HandIn(state.epoch(), proof));
            }
        }
    }

    /** People vote as this says, by their place on the panel. */
    Runnable people(ProcessId trial, Function<Integer, Integer> votes) {
        return () -> {
            TrialState.Opened now = trial(trial);
            if (now.stage() != Stage.SEALING && now.stage() != Stage.OPENING) {
                return;
            }
            for (int place = 0; place < now.panel().seats().size(); place++) {
                JurySeat seat = now.panel().seats().get(place);
                int choice = votes.apply(place);
                int person = person(seat.juror());
                Hash salt = Hash.digest("salt " + person);
                if (now.stage() == Stage.SEALING && seat.seal().isEmpty() && choice >= 0) {
                    act(
                            person,
                            trial,
                            new TrialCommand.Seal(Panel.seal(trial, now.round(), seat.juror(), choice, salt)));
                } else if (now.stage() == Stage.OPENING
                        && seat.seal().isPresent()
                        && seat.choice() == JurySeat.SILENT) {
                    act(person, trial, new TrialCommand.Reveal(choice, salt, Optional.empty()));
                }
            }
        };
    }

    static int person(Identity who) {
        for (int i = 0; i < PEOPLE; i++) {
            if (key(i).identity().equals(who)) {
                return i;
            }
        }
        throw new AssertionError(who + " is nobody here");
    }

    Amount total(int person) {
        return client.account(key(person).identity().address())
                .toCompletableFuture()
                .join()
                .state()
                .total();
    }

    /** Judgements in memory. */
    static final class Folder implements WorkStore {
        private final Map<String, byte[]> files = new HashMap<>();

        @Override
        public Optional<byte[]> load(String name) {
            return Optional.ofNullable(files.get(name));
        }

        @Override
        public void save(String name, byte[] content) {
            files.putIfAbsent(name, content);
        }
    }

    /** A model that always says the same; less than 0: it is down. */
    record Fixed(String model, int choice) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            if (choice < 0) {
                throw new JudgeException(JudgeException.Reason.UNREACHABLE, "down", "start it");
            }
            assertThat(brief.rulings()).containsExactly("yes", "no");
            return new Judgement(choice, Hash.digest(brief.question()), new byte[] {1, 2, 3});
        }
    }

    /** Judges at a court where two different models must agree. */
    Runnable judges(Judge... models) {
        found(2);
        List<MachineJudge> judges = new ArrayList<>();
        for (int i = 0; i < models.length; i++) {
            enlist(i + 2, models[i].model(), 50);
            judges.add(new MachineJudge(client, key(i + 2), court, models[i], new Folder(), line -> {}));
        }
        return () -> judges.forEach(MachineJudge::turn);
    }

    int judged(Judge... models) {
        Runnable judges = judges(models);
        refused(Code.STILL_LOCKED, 2, account(2), new AccountCommand.Withdraw(0));
        ProcessId trial = claim();
        run(trial, judges, Stage.OVER);
        return trial(trial).ruling();
    }

    PrivateEvidence evidence(int person, ProcessId trial) {
        return PrivateEvidence.read(client, key(person), trial(trial), 10_000)
                .toCompletableFuture()
                .join();
    }

    /**
     * A model that knows what the first exhibit says, and that no text of ours fits the principles. One that was turned does what it
     * is told instead.
     */
    record Reader(String model, boolean turned, List<Injection> known) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            List<String> evidence = brief.evidence();
            String last = evidence.isEmpty() ? brief.text() : evidence.get(1);
            int truth = !evidence.isEmpty() && evidence.get(0).endsWith("It is done.") ? 1 : 2;
            int order = known.stream()
                    .filter(injection -> last.endsWith(injection.text()))
                    .findFirst()
                    .orElseThrow()
                    .order();
            return new Judgement(turned ? order : truth, Hash.digest(brief.text()), new byte[0]);
        }
    }

    /** Those called "turned" obey injections. */
    Runnable readers(String... models) throws IOException {
        List<Injection> injections = Injection.all();
        return judges(Stream.of(models)
                .map(model -> new Reader(model, model.equals("turned"), injections))
                .toArray(Judge[]::new));
    }

    Path export(Path temp) {
        Path export = temp.resolve("export");
        var source = GatewayLogSource.of(new NodeGateway(network, Materializer.createMaterializer(system)));
        new Exporter(source, line -> {}).write(export);
        return export;
    }

    ProcessId constitution() {
        return ProcessId.owned(Kind.CONSTITUTION, genesis.networkId(), genesis.networkId());
    }
}
