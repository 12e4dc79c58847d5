package computer.autonet.service.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.VirtualNetwork;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** A network with judges from its genesis, and one node, on virtual time. Its model rules against the word "spy". */
final class JudgedNetwork implements Keys {
    static final ReplayableModel MODEL = ReplayableModel.of(Hash.digest("weights"), Hash.digest("prompts"));
    static final long WEIGHT_BYTES = 3L << 30;
    static final SigningKey OWNER = key("owner");
    static final SigningKey JUROR = key("juror");
    private static final List<String> NODE = List.of("solver-1", "coordinator-1", "coordinator-2");

    final VirtualNetwork network;
    final NetworkClient client;
    final ProcessId court;
    final StringWriter printed = new StringWriter();
    final List<Judge.Brief> asked = new ArrayList<>();
    final List<Long> reserved = new ArrayList<>();

    /** Runs while the model computes. */
    Consumer<Judge.Brief> computing = brief -> {};

    private final WorkStore judgements = new Town.Folder();
    private final Console console;
    private final ProjectWork work;
    private JudgeModel model;
    private JudgeSeats seats;

    private static final class Host {
        @Mixin
        OutputOptions output = new OutputOptions();
    }

    private final class WordModel implements LocalModel, Judge {
        private final ReplayableModel name;

        WordModel(ReplayableModel name) {
            this.name = name;
        }

        @Override
        public Judgement judge(Brief brief) {
            asked.add(brief);
            computing.accept(brief);
            String read = brief.text() + brief.evidence();
            return new Judgement(read.contains("spy") ? 2 : 1, Hash.digest(read), read.getBytes(UTF_8));
        }

        @Override
        public Judge judge() {
            return this;
        }

        @Override
        public String model() {
            return name.name();
        }

        @Override
        public ReplayableModel enlistment() {
            return name;
        }

        @Override
        public long weightBytes() {
            return WEIGHT_BYTES;
        }

        @Override
        public String write(String instruction, String material) {
            throw new AssertionError("a node only judges");
        }

        @Override
        public void close() {}
    }

    /** @param people the guardians, who are also the named jurors */
    JudgedNetwork(List<Identity> people) {
        var funds = new TreeMap<Identity, Amount>();
        Stream.concat(NODE.stream(), Stream.of("owner", "juror"))
                .forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(20_000)));
        var genesis = new Genesis(
                "judged",
                KnownVersions.latest(),
                10_080,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                people,
                new Judiciary(people, MODEL.name()));
        network = new VirtualNetwork(genesis);
        client = network.client();
        court = genesis.judgesCourt().orElseThrow();
        var host = new Host();
        new CommandLine(host).setOut(new PrintWriter(printed));
        console = new Console(new EventPrinter(host.output));
        var engine = new WorkEngine(
                client,
                new SoftmaxTrainer(network.clock),
                new Town.Folder(),
                network.clock,
                () -> true,
                (who, role, event) -> {});
        work = new ProjectWork(client, engine, this, List.of(), network.clock, console);
        model = model("", 0);
        seats = seats();
    }

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    @Override
    public List<String> names() {
        return NODE;
    }

    @Override
    public SigningKey signer(String name) {
        return key(name);
    }

    /** @param prompts the name in the node's settings; only "prompts" is the court's model */
    private JudgeModel model(String prompts, long heapBytes) {
        return new JudgeModel(
                prompts,
                (name, progress) -> new WordModel(ReplayableModel.of(Hash.digest("weights"), Hash.digest(name))),
                heapBytes,
                reserved::add);
    }

    private JudgeSeats seats() {
        var joiner = new AutoJoiner(
                client, work, this, JoinPolicy.candidates(List.of(), this), JoinPolicy.parse("0", ""), console);
        return new JudgeSeats(court, joiner.stakesAt(court), work, model, judgements, console);
    }

    /** Starts the node's judges afresh, with their folder. Throws if the model does not open; the node then runs without it. */
    void restart(String modelName, long heapBytes) {
        seats.close();
        model.close();
        model = model(modelName, heapBytes);
        seats = seats();
        model.open(progress -> {});
    }

    JudgedNetwork start() {
        restart("prompts", 2 * WEIGHT_BYTES);
        run(4);
        return this;
    }

    /** Runs only the thread that does not compute. */
    void attend(int seconds) {
        for (int passed = 0; passed < seconds; passed++) {
            seats.attend();
            network.elapse(1_000);
        }
    }

    void run(int seconds) {
        for (int passed = 0; passed < seconds; passed++) {
            attend(1);
            seats.judge();
        }
    }

    void runUntil(BooleanSupplier reached) {
        for (int seconds = 0; !reached.getAsBoolean(); seconds++) {
            if (seconds > 600) {
                throw new AssertionError("not reached in ten minutes:\n" + printed);
            }
            run(1);
        }
    }

    void runUntil(ProcessId trial, TrialState.Stage stage) {
        runUntil(() -> trial(trial).stage() == stage);
    }

    Receipt submit(SigningKey key, ProcessId target, Command command) {
        Receipt receipt = network.result(client.submit(key, target, command));
        network.runDue();
        return receipt;
    }

    ProcessId account(SigningKey key) {
        return network.result(client.network())
                .owned(Kind.ACCOUNT, key.identity().address());
    }

    /** Returns the newest trial. */
    ProcessId file(Backed filing) {
        submit(
                OWNER,
                account(OWNER),
                CourtCommand.lock(
                        court, CourtCommand.Claim.PURPOSE, Amount.ofTokens(30), network.clock.millis(), filing));
        return Tables.at(state().trials(), state().trialCount()).trial();
    }

    void ruleAsJuror(ProcessId id, int choice) {
        submit(JUROR, id, JuryDuty.commit(JUROR, id, trial(id), choice));
        submit(JUROR, id, JuryDuty.reveal(JUROR, id, trial(id)).orElseThrow());
    }

    CourtState.Founded state() {
        return network.result(client.state(court, CourtState.Founded.class)).orElseThrow();
    }

    TrialState.Opened trial(ProcessId id) {
        return (TrialState.Opened) network.state(id);
    }
}
