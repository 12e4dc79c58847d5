package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.DecryptingTrainer;
import computer.autonet.engine.work.training.EncryptedModels;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.RoundStart;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** A decided task and its blobs, as a challenger or juror reads them. Its methods block. */
public record PublishedRound(
        NetworkClient client,
        Trainer trainer,
        SigningKey reader,
        ProcessId task,
        TaskState.Decided decided,
        BlobCipher modelCipher) {
    private static final List<String> LOST = List.of("NO_SUCH_BLOB", "BLOB_DAMAGED");

    /** Fails with MODEL_CONFIDENTIAL if the reader can examine nothing of this project (OWNED-24). */
    static CompletionStage<PublishedRound> open(
            NetworkClient client, Trainer trainer, SigningKey reader, ProcessId task, TaskState.Decided decided) {
        TaskTerms terms = decided.evidence().terms();
        BlobSource stored = blob -> client.getBlob(blob.id(), blob.size());
        return ProjectCiphers.unlock(
                        client, RoundPolicies.access(terms).forModels(), () -> Optional.of(reader), Runnable::run)
                .thenApply(ciphers -> new PublishedRound(
                        client,
                        DecryptingTrainer.of(trainer, Recipes.model(terms.recipe()), ciphers.models(), stored),
                        reader,
                        task,
                        decided,
                        ciphers.models()));
    }

    public TaskTerms terms() {
        return decided.evidence().terms();
    }

    public ModelDefinition model() {
        return Recipes.model(terms().recipe());
    }

    int parameterCount() {
        return trainer.parameterCount(model());
    }

    <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    /** Empty if the network lacks it; other refusals say nothing about it, and are thrown. An oversized blob reads as no bytes. */
    public Optional<byte[]> blob(BlobId id, long maxBytes) {
        try {
            return Optional.of(await(client.getBlob(id, maxBytes + Sealing.OVERHEAD)));
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused) {
                if (refused.is(Code.TOO_LARGE)) {
                    return Optional.of(new byte[0]);
                }
                if (LOST.contains(refused.code())) {
                    return Optional.empty();
                }
            }
            throw e;
        }
    }

    RoundStart start() {
        return await(RoundStart.load(terms(), modelCipher, id -> CompletableFuture.completedFuture(published(id))));
    }

    private Parameters published(BlobId id) {
        return blob(id, Parameters.size(parameterCount()) + modelCipher.overhead())
                .flatMap(modelCipher::decrypt)
                .flatMap(ParticipantContext::parameters)
                .filter(Recipes.updateFormat(terms())::acceptsStart)
                .orElseThrow(() -> new RefusedException(
                        "BASE_GONE",
                        "the round's base model " + id + " is missing or malformed",
                        "challenge the average of the round before"));
    }

    Optional<byte[]> ciphertext(Update update) {
        return blob(update.ciphertext(), Recipes.updateFormat(terms()).updateSize(parameterCount()));
    }

    /**
     * The key in a solver's blob of shares, if they are for exactly these holders and the reader is one of them (CHAL-03). A solver
     * could otherwise name the shares of any key that the reader holds, such as another project's, and have it published.
     */
    public Optional<ProjectCiphers> unlock(BlobId shares, List<Hash> holders) {
        return blob(shares, ProjectCiphers.MAX_SHARES_BYTES)
                .filter(bytes -> SaltShares.holders(bytes).equals(holders))
                .flatMap(bytes -> openShares(bytes, Optional.empty()));
    }

    private Optional<ProjectCiphers> openShares(byte[] shares, Optional<Identity> confidentialOwner) {
        return await(ProjectCiphers.open(client, reader, shares, confidentialOwner, Runnable::run));
    }

    /** Throws DATA_ENCRYPTED if the owner's data is encrypted and the reader is no member. */
    public ProjectCiphers ciphers() {
        ProjectAccess access = RoundPolicies.access(terms());
        return access.keys()
                .map(keys -> blob(keys, ProjectCiphers.MAX_SHARES_BYTES)
                        .flatMap(shares -> openShares(shares, access.confidentialOwner()))
                        .orElseThrow(() -> TrainingSource.encrypted("the project's members")))
                .orElse(ProjectCiphers.PUBLIC);
    }

    /** An unreadable update is its solver's fault, so it convicts none of the average's signers. */
    Examination examineAverage() {
        RoundStart round = start();
        var updates = new TreeMap<Identity, byte[]>();
        List<Update> averaged = decided.result().averaged();
        for (Update update : averaged) {
            Optional<byte[]> read = ciphertext(update)
                    .flatMap(bytes -> round.open(update, bytes))
                    .filter(bytes -> round.decode(bytes).isPresent());
            if (read.isEmpty()) {
                return Examination.missing(
                        ChallengeOutcome.UNDECIDED,
                        "the update of " + update.solver().brief() + " cannot be read");
            }
            updates.put(update.solver(), read.get());
        }
        Parameters average = round.nextModel(
                decided.result(),
                solver -> round.decode(Tables.at(updates, solver)).orElseThrow());
        BlobId computed = EncryptedModels.storedId(average, modelCipher);
        BlobId published = await(client.state(terms().project(), ProjectState.Founded.class))
                .orElseThrow()
                .models()
                .get(terms().round() - 1);
        return Examination.of(
                computed.equals(published) ? ChallengeOutcome.STANDS : ChallengeOutcome.FALSE,
                "the average is " + computed.hash().brief() + ", and "
                        + published.hash().brief() + " was published");
    }
}
