package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.encryption.Readers;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.stream.SystemMaterializer;

/** Language-model judges at a court of a shell's network. */
public final class SeatedJudges {
    private final AtAShell test;
    private final ProcessId court;
    private final NetworkClient client;
    private final List<MachineJudge> judges = new ArrayList<>();

    /** A judge that changes each judgement before it publishes it. */
    public record Altering(Judge honest, UnaryOperator<Judgement> change) implements Judge {
        @Override
        public String model() {
            return honest.model();
        }

        @Override
        public Judgement judge(Brief brief) {
            return change.apply(honest.judge(brief));
        }
    }

    /** A judge at an endpoint that always gives this vote and transcript. */
    @SuppressWarnings("ArrayRecordComponent") // Judgement takes an array.
    public record Fixed(String model, int choice, byte[] transcript) implements Judge {
        public static Fixed reasoned(String model, int choice, String reason) {
            return new Fixed(model, choice, new JudgeTranscript(reason, "", List.of(), "{}", "{}").encode());
        }

        @Override
        public Judgement judge(Brief brief) {
            return new Judgement(choice, Hash.digest(brief.question()), transcript);
        }
    }

    private record Memory(Map<String, byte[]> files) implements WorkStore {
        @Override
        public Optional<byte[]> load(String name) {
            return Optional.ofNullable(files.get(name));
        }

        @Override
        public void save(String name, byte[] content) {
            files.put(name, content);
        }
    }

    /** Also enrols the committee, whose beacons draw the judges. */
    public SeatedJudges(AtAShell test, String court, Judge... models) {
        this.test = test;
        this.court = ProcessId.parse(court);
        this.client = new NetworkClient(new NodeGateway(
                test.shell.network, SystemMaterializer.get(test.shell.system).materializer()));
        test.enrolCommittee();
        for (Judge model : models) {
            SigningKey key = key(judges.size());
            test.ok(
                    "account",
                    "transfer",
                    "--new-account",
                    "--as",
                    "alice",
                    "--to",
                    key.identity().address().toHex(),
                    "100");
            ProcessId account =
                    join(client.network()).owned(Kind.ACCOUNT, key.identity().address());
            join(client.submit(key, account, join(Readers.missing(client, key)).orElseThrow()));
            join(client.submit(
                    key,
                    account,
                    CourtCommand.lock(
                            this.court,
                            CourtCommand.Enlist.PURPOSE,
                            Amount.ofTokens(50),
                            join(client.network()).nowMillis(),
                            new CourtCommand.Enlist(model.model()))));
            judges.add(new MachineJudge(client, key, this.court, model, new Memory(new HashMap<>()), line -> {}));
        }
    }

    /** The key of the judge at this index. */
    public static SigningKey key(int judge) {
        return Ed25519Key.ofSeed(Hash.digest("judge " + judge).toArray());
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    public NetworkClient client() {
        return client;
    }

    public String newestTrial() {
        var trials = ((CourtState.Founded) test.shell.network.state(court)).trials();
        return Tables.at(trials, trials.lastKey()).trial().toString();
    }

    /** Lets the judges work, and time pass, until the newest trial has this stage. Returns that trial. */
    public String runUntil(TrialState.Stage stage) {
        ProcessId trial = ProcessId.parse(newestTrial());
        for (int step = 0; step < 200 && stageOf(trial) != stage; step++) {
            long before = test.shell.network.entries();
            test.handIn();
            if (stageOf(trial) != stage) {
                judges.forEach(MachineJudge::turn);
            }
            if (test.shell.network.entries() == before) {
                test.shell.network.tickNext();
            }
        }
        assertThat(stageOf(trial)).isEqualTo(stage);
        return trial.toString();
    }

    private TrialState.Stage stageOf(ProcessId trial) {
        return ((TrialState.Opened) test.shell.network.state(trial)).stage();
    }
}
