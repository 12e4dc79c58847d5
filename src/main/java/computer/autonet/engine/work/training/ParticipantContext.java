package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Failures;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Replica;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Truth;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The key, network client and trainer of one participant.
 *
 * @param outcomes which it shares with the other participants of its engine
 * @param misses its own
 * @param executor where it computes; never the trainer's thread or the network's
 * @param working false once it is closed or its work is too late; training then stops
 * @param recorded called with each recorded act, so that the next reading includes it
 */
public record ParticipantContext(
        SigningKey key,
        Role role,
        ProcessId project,
        NetworkClient network,
        Trainer trainer,
        WorkStore store,
        SharedResults outcomes,
        MissingBlobBudget misses,
        Executor executor,
        WorkListener listener,
        BooleanSupplier working,
        Consumer<Receipt> recorded) {
    private static final long FIRST_PAUSE_MILLIS = 200;

    /** A dead node has left the cluster after half of this. One that still answers nobody keeps the blob back. */
    private static final long SILENT_MILLIS = 20_000;

    /** In a confidential project it decrypts the frozen weights, once {@link OwnerDataset} has opened the key. */
    @Override
    public Trainer trainer() {
        return outcomes.trainerViews
                .getOrDefault(project, UnaryOperator.identity())
                .apply(trainer);
    }

    public ParticipantContext computingWith(Trainer other, SharedResults results) {
        return new ParticipantContext(
                key, role, project, network, other, store, results, misses, executor, listener, working, recorded);
    }

    public Identity me() {
        return key.identity();
    }

    public void tell(WorkEvent event) {
        listener.on(me(), role, event);
    }

    public CompletionStage<Receipt> submit(ProcessId target, Command command) {
        return network.submit(key, target, command).thenApply(receipt -> {
            recorded.accept(receipt);
            return receipt;
        });
    }

    /**
     * WORK-09: what the encrypted bytes of that name say, or nothing if the network does not have them, or has too many.
     *
     * @param read nothing if they are not what was agreed
     */
    public <T> CompletionStage<Optional<T>> fetch(BlobId id, long most, Function<byte[], Optional<T>> read) {
        return fetch(id, most, read, 1, network.timer().millis());
    }

    private <T> CompletionStage<Optional<T>> fetch(
            BlobId id, long most, Function<byte[], Optional<T>> read, int look, long beganMillis) {
        return network.readBlob(id, most + Sealing.OVERHEAD, executor, read)
                .<CompletionStage<Optional<T>>>handleAsync(
                        (found, failure) -> {
                            if (failure == null) {
                                return CompletableFuture.completedFuture(found);
                            }
                            Throwable cause = Causes.of(failure);
                            if (Failures.isOfOthers(cause)) {
                                return network.timer().millis() - beganMillis < SILENT_MILLIS
                                        ? fetch(id, most, read, look, beganMillis)
                                        : unfetched(id, cause);
                            }
                            // A node without room for the answer says nothing of the bytes.
                            if (!(cause instanceof RefusedException refused) || refused.is(Code.FULL)) {
                                return CompletableFuture.failedFuture(cause);
                            }
                            if (refused.is(Code.TOO_LARGE)
                                    || misses.givesUp(look, network.timer().millis())) {
                                return unfetched(id, cause);
                            }
                            Executor later = network.timer().after(FIRST_PAUSE_MILLIS << (look - 1));
                            return CompletableFuture.supplyAsync(
                                            () -> fetch(id, most, read, look + 1, beganMillis), later)
                                    .thenCompose(next -> next);
                        },
                        executor)
                .thenCompose(next -> next);
    }

    private <T> CompletionStage<Optional<T>> unfetched(BlobId id, Throwable answer) {
        tell(new WorkEvent.Unfetched(id, String.valueOf(answer.getMessage())));
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** WORK-14: a process's own state, from its log as it stands now. */
    private CompletionStage<Object> state(ProcessId process) {
        return network.genesis().thenCompose(genesis -> {
            var replica = Replica.of(process, genesis);
            return network.entries(process, replica::nextSlot, replica::take).thenApply(done -> replica.state());
        });
    }

    /** The terms of a task whose updates are revealed. */
    CompletionStage<TaskTerms> terms(ProcessId task) {
        return outcomes.terms.get(
                task,
                () -> state(task)
                        .thenApply(state -> TaskState.evidenceOf((TaskState) state)
                                .orElseThrow()
                                .terms()));
    }

    /** WORK-31: the same work, whose cancellation is no failure if the work is no longer due. */
    public CompletionStage<Void> unlessOvertaken(CompletionStage<Void> work, int round, BooleanSupplier due) {
        return work.exceptionallyCompose(failure -> {
            if (Causes.of(failure) instanceof TrainingException stopped
                    && stopped.reason() == TrainingException.Reason.CANCELLED
                    && !due.getAsBoolean()) {
                tell(new WorkEvent.Abandoned(round));
                return Duty.NOTHING;
            }
            return CompletableFuture.failedFuture(failure);
        });
    }

    /** What was public when a round's updates were made: the base of the task before, and the updates that it revealed (SCORE-09). */
    public CompletionStage<List<Parameters>> known(TaskTerms terms, int parameters) {
        if (terms.before().isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return state(terms.before().get())
                .thenComposeAsync(
                        state -> {
                            var decided = (TaskState.Decided) state;
                            TaskState.Evidence evidence = decided.evidence();
                            // Who kept its update back then could have some seats read it now, and others not.
                            List<Identity> silent =
                                    MemberKey.in(Role.SOLVER, decided.result().silent());
                            List<Update> updates = evidence.solutions().values().stream()
                                    .filter(update -> !silent.contains(update.solver()))
                                    .toList();
                            return model(
                                            evidence.terms().base(),
                                            evidence.terms().recipe())
                                    .thenCompose(base -> Sequentially.each(
                                                    updates, update -> update(update, parameters))
                                            .thenApply(read -> Stream.concat(
                                                            Stream.of(base),
                                                            read.stream().flatMap(Optional::stream))
                                                    .toList()));
                        },
                        executor);
    }

    /** A published model; more bytes than its recipe asks for are refused. */
    public CompletionStage<Parameters> model(BlobId id, Recipe recipe) {
        return new LocalBlobs(store)
                .load(id)
                .flatMap(ParticipantContext::parameters)
                .<CompletionStage<Parameters>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> model(network, trainer, executor, id, recipe, BlobCipher.PLAIN));
    }

    /** The same for somebody who takes no part. */
    public static CompletionStage<Parameters> model(
            NetworkClient network, Trainer trainer, Executor executor, BlobId id, Recipe recipe, BlobCipher cipher) {
        int parameters = trainer.parameterCount(Recipes.model(recipe));
        return network.readBlob(
                id,
                Parameters.size(parameters) + cipher.overhead(),
                executor,
                stored -> Parameters.decode(cipher.decryptOrThrow(stored)));
    }

    /** WORK-09: a revealed update; nothing if it is not what was committed to, or no parameters of the model. */
    public CompletionStage<Optional<Parameters>> update(Update update, int parameters) {
        return outcomes.updates.get(new SharedResults.SizedUpdate(update, parameters), () -> read(update, parameters));
    }

    private CompletionStage<Optional<Parameters>> read(Update update, int parameters) {
        return fetch(
                update.ciphertext(),
                Parameters.size(parameters),
                ciphertext -> open(update, ciphertext, BlobCipher.PLAIN)
                        .flatMap(ParticipantContext::parameters)
                        .filter(read -> read.count() == parameters));
    }

    public static Optional<Parameters> parameters(byte[] plaintext) {
        try {
            return Optional.of(Parameters.decode(plaintext));
        } catch (MalformedParameters e) {
            return Optional.empty();
        }
    }

    /** WORK-09: a revealed truth; nothing if it is not what was committed to, or no labelled set. */
    public CompletionStage<Optional<Examples>> truth(TaskTerms terms, Truth truth) {
        Recipe form = terms.recipe();
        int examples = terms.phases()
                .examples(
                        terms.law(),
                        form,
                        terms.solvers().size(),
                        terms.truths().size());
        return revealed(truth, Recipes.model(form).maxBytes(examples), ParticipantContext::examples);
    }

    /** What a proposer has revealed; nothing if it is not what was committed to, or {@code parse} rejects it. */
    public <T> CompletionStage<Optional<T>> revealed(Truth truth, long maxBytes, Function<byte[], Optional<T>> parse) {
        return fetch(
                truth.ciphertext(),
                maxBytes,
                ciphertext -> open(ciphertext, truth.salt().toArray(), truth.plaintext())
                        .flatMap(parse));
    }

    public static Optional<Examples> examples(byte[] plaintext) {
        try {
            return Optional.of(Examples.parse(plaintext));
        } catch (TrainingException e) {
            return Optional.empty();
        }
    }

    /** Empty unless the ciphertext holds the bytes that the solver revealed. */
    public static Optional<byte[]> open(Update update, byte[] ciphertext, BlobCipher cipher) {
        Salt key = cipher.updateKey(Salt.of(update.salt().toArray()));
        return open(ciphertext, key.toArray(), update.plaintext());
    }

    public static Optional<byte[]> open(byte[] ciphertext, byte[] salt, BlobId expected) {
        return Sealing.open(Salt.of(salt), ciphertext) instanceof Sealing.Opened.Plaintext plaintext
                        && BlobId.of(plaintext.bytes()).equals(expected)
                ? Optional.of(plaintext.bytes())
                : Optional.empty();
    }
}
