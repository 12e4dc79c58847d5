package computer.autonet.service.cloud;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Changes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Timer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Blocking calls about deployments. */
public record CloudClient(NetworkClient network) {
    <T> T result(CompletionStage<T> answer) {
        return await(network, answer);
    }

    /** Waits by the client's timer, which may be simulated. */
    static <T> T await(NetworkClient network, CompletionStage<T> answer) {
        if (!network.timer().equals(Timer.MACHINE)) {
            network.timer().await(answer.handle((value, failure) -> true).toCompletableFuture());
        }
        return await(answer);
    }

    public static <T> T await(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw Causes.of(e) instanceof RuntimeException known ? known : new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /** For a provider's discovery and heartbeats, which cannot wait for checkpoints. A lie there can only keep a replica from running. */
    CloudClient live() {
        return new CloudClient(network.live().accept(Risk.OMISSION));
    }

    public long nowMillis() {
        return result(network.network()).nowMillis();
    }

    public boolean hasValidators() {
        return !result(live().network().committee()).state().electorate().isEmpty();
    }

    public List<ProcessId> deployments() {
        return result(network.processes(DeploymentRules.KIND));
    }

    /** The deployments whose log has grown since a cursor. */
    Changes changedDeployments(Bytes cursor) {
        return result(network.changes(cursor, DeploymentRules.KIND));
    }

    /** Empty for a process that has a log but was never created. */
    public Optional<DeploymentState> find(ProcessId id) {
        try {
            return result(network.state(id, DeploymentState.class))
                    .filter(state -> state.circle().isPresent());
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The state with all leases, and with the first 1,000 bills. */
    public DeploymentState state(ProcessId id) {
        return find(id).orElseThrow(() ->
                new RefusedException(Code.NO_SUCH_PROCESS.name(), id + " does not exist", "see cloud list"));
    }

    ReplicaEndpoint endpoint(ProcessId id, DeploymentState state, Identity provider) {
        DeploymentState holder = state.bills().containsKey(provider)
                ? state
                : (DeploymentState) result(network.proof(
                                id, "domain.bills", provider.address().bytes()))
                        .check()
                        .state()
                        .domain();
        return holder.bill(provider).endpoint();
    }

    /** The organisation, if it decides by the signatures of named members (CHARTER-04). */
    public DaoState.Founded circle(ProcessId id) {
        return result(network.state(id, DaoState.Founded.class))
                .filter(dao -> SignedVersions.isCircle(dao.charter()))
                .orElseThrow(() -> new RefusedException(
                        "NOT_A_CIRCLE",
                        id.brief() + " does not decide by the signatures of named members",
                        "create one with dao create --charter circle"));
    }

    /** A circle's current signers, according to its log. */
    public CircleSigners signers(ProcessId id) {
        circle(id);
        var log = new CircleLog();
        result(network.entries(id, log::nextSlot, entry -> log.take(entry.draft())));
        return log.signers();
    }

    public Receipt submit(SigningKey key, ProcessId target, Command command) {
        return result(network.submit(key, target, command));
    }

    /** Sends to the signer's own account. */
    Receipt submit(SigningKey key, Command command) {
        return submit(
                key,
                result(network.network()).owned(Kind.ACCOUNT, key.identity().address()),
                command);
    }

    public byte[] fetch(BlobId id, int maxBytes) throws IOException {
        try {
            return result(network.getBlob(id, maxBytes));
        } catch (RuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
