package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A project of few steps per round, founded and funded by the owner of a made network.
 *
 * @param judge whose truth alone judges; else three proposers are needed
 */
public record TinyProject(int rounds, int solvers, int coordinators, PhaseTimes phases, Optional<Identity> judge) {
    public TinyProject(int rounds, int solvers, int coordinators, PhaseTimes phases) {
        this(rounds, solvers, coordinators, phases, Optional.empty());
    }

    /** After so many that came to nothing it pauses. */
    public static final int ATTEMPTS = 10;

    private static final long REWARD_TOKENS = 100;

    static final Amount REWARD = Amount.ofTokens(REWARD_TOKENS);

    private static final long SECONDS = 60;

    /** The key that {@code network create} wrote. */
    public static SigningKey owner(Path network) throws IOException {
        String password = Files.readString(network.resolve("owner.password")).strip();
        return Pkcs12Keys.open(network.resolve("owner.p12"), password.toCharArray())
                .signer("owner");
    }

    public ProcessId found(NetworkClient client, SigningKey owner) {
        return found(client, owner, rounds);
    }

    /** @param paid rounds that the escrow can pay; before the next one the project pauses */
    public ProcessId found(NetworkClient client, SigningKey owner, int paid) {
        Hash network = Local.await(client.network(), SECONDS).id();
        var model = new ModelSpec(ModelSpec.Architecture.ofLabel("mlp"), 8, 8, 10);
        float[] initial = new PyTorchTrainer(PyTorchTrainer.defaultCache()).initial(model, 1);
        BlobId blob = Local.await(client.putBlob(owner, Parameters.of(initial).encode()), SECONDS);
        var terms = new ProjectTerms(
                "tiny",
                Recipes.toProject(TrainingPlan.standard(model, 1).withSteps(20)),
                blob,
                rounds,
                REWARD,
                solvers,
                coordinators,
                judge.isPresent() ? 1 : 3,
                judge.stream().toList(),
                ATTEMPTS,
                phases,
                false);
        ProcessId account =
                ProcessId.owned(Kind.ACCOUNT, network, owner.identity().address());
        var founding = new ProjectCommand.Found(owner.identity(), terms);
        var create = new AccountCommand.Create(founding, Amount.ofTokens(REWARD_TOKENS * paid), Asset.ATN);
        Receipt founded = Local.await(client.submit(owner, account, create), SECONDS);
        return ProcessId.created(Kind.PROJECT, account, founded.slot(), 0);
    }

    /** A death or a stall costs those who had it, not those who wait for them, and convicts nobody. */
    public static void requireChargedNoneBut(NetworkClient client, ProcessId project, Set<Identity> gone) {
        var state = (ProjectState.Founded)
                Local.await(client.project(project), SECONDS).state();
        assertThat(state.summaries())
                .as("nobody is convicted for being down")
                .allSatisfy(summary -> assertThat(summary.wrong()).isEmpty());
        state.roster().forEach((key, member) -> {
            if (!gone.contains(key.identity())) {
                assertThat(member.charged())
                        .as("charged of %s, after\n%s", key, state.summaries())
                        .isEqualTo(Amount.ZERO);
            }
        });
        requireCommitteeChargedNoneBut(client, gone);
    }

    /** Coordinators have a second stake, on the network's committee. */
    public static void requireCommitteeChargedNoneBut(NetworkClient client, Set<Identity> gone) {
        ProcessId committee =
                ProcessId.committee(Local.await(client.network(), SECONDS).id());
        List<String> charges = new CopyOnWriteArrayList<>();
        Consumer<SealedEntry> note = entry -> {
            List<Event> events = entry.draft().events();
            if (events.stream()
                    .anyMatch(event ->
                            event instanceof CommitteeEvent.Charged charged && !gone.contains(charged.member()))) {
                charges.add(Instant.ofEpochMilli(entry.draft().timestampMillis()) + " " + events);
            }
        };
        Local.await(client.entries(committee, () -> 0, note), SECONDS);
        assertThat(charges).as("charges on the network's committee").isEmpty();
    }
}
