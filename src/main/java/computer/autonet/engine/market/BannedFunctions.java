package computer.autonet.engine.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Risk;
import computer.autonet.client.court.BannedModels;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Tells the provider of one function whether that is a banned project's model (REPORT-07). A function names no project, so it is
 * recognised by the hash of its parameters.
 */
final class BannedFunctions {
    private static final long CHECK_MILLIS = 60_000;

    private final NetworkClient client;

    /** Banned projects that have ended without the function's parameters, and so need not be read again. */
    private final Set<ProcessId> unrelated = new HashSet<>();

    /** A project without a ban that has published them too. It is remembered, because the search reads every project. */
    private Optional<ProcessId> publisher = Optional.empty();

    private long dueMillis = Long.MIN_VALUE;

    BannedFunctions(NetworkClient client) {
        this.client = client.live().accept(Risk.OMISSION);
    }

    /** @throws RefusedException PROJECT_BANNED */
    synchronized void requireAllowed(SoldFunction function) {
        if (client.timer().millis() < dueMillis) {
            return;
        }
        NetworkInfo network = await(client.network());
        List<ProcessId> banned = await(
                        client.state(network.owned(Kind.CONSTITUTION, network.id()), ConstitutionState.class))
                .orElseThrow()
                .banned();
        if (!unrelated.containsAll(banned)) {
            byte[] description = await(client.getBlob(function.description(), MarketFunction.MAX_BYTES));
            if (!(MarketFunction.parse(description) instanceof MarketFunction.Model model)
                    || model.trained().isEmpty()) {
                dueMillis = Long.MAX_VALUE;
                return;
            }
            requireAllowed(model.trained().get(), banned);
        }
        dueMillis = client.timer().millis() + CHECK_MILLIS;
    }

    private void requireAllowed(BlobId parameters, List<ProcessId> banned) {
        for (ProcessId id : banned) {
            if (!unrelated.contains(id) && await(client.project(id)).state() instanceof ProjectState.Founded project) {
                if (project.models().contains(parameters)) {
                    if (!isPublishedElsewhere(parameters)) {
                        BannedModels.requireAllowed(project);
                    }
                } else if (project.stage() instanceof Stage.Complete) {
                    unrelated.add(id);
                }
            }
        }
    }

    /** Otherwise a rival could publish a copy of a model in a project that is made to be banned. */
    private boolean isPublishedElsewhere(BlobId parameters) {
        if (publisher.filter(id -> publishes(id, parameters)).isEmpty()) {
            publisher = await(client.processes(Kind.PROJECT)).stream()
                    .filter(id -> publishes(id, parameters))
                    .findFirst();
        }
        return publisher.isPresent();
    }

    private boolean publishes(ProcessId id, BlobId parameters) {
        return await(client.project(id)).state() instanceof ProjectState.Founded project
                && project.bannedBy().isEmpty()
                && project.models().contains(parameters);
    }

    private <T> T await(CompletionStage<T> answer) {
        try {
            return client.timer().await(answer.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RuntimeException cause ? cause : e;
        }
    }
}
