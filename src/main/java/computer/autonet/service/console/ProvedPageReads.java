package computer.autonet.service.console;

import com.google.protobuf.Message;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.gateway.DerivedReads;
import computer.autonet.gateway.ModelDownloads;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.http.LocalEdge;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetModelAccessRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.GetSolverRequest;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.WatchRequest;
import io.grpc.Status;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/** Answers the pages' calls from a client's proved reads (HTTP-31). */
final class ProvedPageReads implements LocalEdge.Reads {
    /** A blob is held in memory until its hash is checked. */
    private static final long MAX_BLOB_BYTES = 64 << 20;

    private final Supplier<NetworkClient> clients;
    private final Genesis genesis;
    private final DerivedReads derived;

    ProvedPageReads(Supplier<NetworkClient> clients, Genesis genesis, Materializer materializer) {
        this.clients = clients;
        this.genesis = genesis;
        this.derived = new DerivedReads(
                genesis,
                new ClientProcessReads(clients),
                blob -> clients.get().getBlob(blob.id(), blob.size()),
                materializer);
    }

    @Override
    public CompletionStage<? extends Message> answer(Message request) {
        return ConsoleProblems.explained(ask(clients.get(), request));
    }

    private CompletionStage<? extends Message> ask(NetworkClient client, Message request) {
        GatewayApi gateway = client.gateway();
        if (request instanceof GetProcessRequest process) {
            return gateway.getProcess(process);
        } else if (request instanceof GetAccountRequest account) {
            return gateway.getAccount(account);
        } else if (request instanceof GetSolverRequest solver) {
            return gateway.getSolver(solver);
        } else if (request instanceof GetNetworkRequest network) {
            return gateway.getNetwork(network).thenCompose(shown -> withProvedFields(client, shown));
        } else if (request instanceof ListBlobsRequest blobs) {
            return gateway.listBlobs(blobs);
        } else if (request instanceof ListProjectsRequest projects) {
            return client.law()
                    .thenCompose(law ->
                            gateway.listProjects(projects).thenCompose(listed -> derived.recompute(listed, law)));
        } else if (request instanceof GetProjectStatusRequest status) {
            return client.law().thenCompose(law -> derived.getProjectStatus(status, law, InstantSource.system()));
        } else if (request instanceof ListEarningsRequest earnings) {
            return derived.listEarnings(earnings);
        } else if (request instanceof ListStakesRequest stakes) {
            return derived.listStakes(stakes);
        } else if (request instanceof GetModelAccessRequest access) {
            return derived.getModelAccess(access);
        }
        throw notServed();
    }

    /** Replaces the fields that PROOF-06 does not check. */
    private CompletionStage<GetNetworkResponse> withProvedFields(NetworkClient client, GetNetworkResponse shown) {
        client.requireClock(shown.getNowMillis());
        var network = shown.toBuilder()
                .clearPrinciples()
                .addAllPrinciples(genesis.principles())
                .setIssued(Tables.at(genesis.issued(), Asset.ATN).units().toString())
                .clearEnacted()
                .clearKinds();
        Kind.all()
                .forEach(kind ->
                        network.addKindsBuilder().setNumber(kind.number()).setLabel(kind.label()));
        return client.state(
                        ProcessId.owned(Kind.CONSTITUTION, genesis.networkId(), genesis.networkId()),
                        ConstitutionState.class)
                .thenApply(state -> {
                    state.orElseThrow()
                            .laws()
                            .enacted()
                            .tailMap(shown.getNowMillis() + 1)
                            .forEach((from, law) -> network.addEnactedBuilder()
                                    .setFromMillis(from)
                                    .setChanged(law.toString()));
                    return network.build();
                });
    }

    @Override
    public Source<? extends Message, NotUsed> stream(Message request) {
        return JavaFlowSupport.Source.fromPublisher(publisher(clients.get().gateway(), request))
                .mapError(Throwable.class, ConsoleProblems::of);
    }

    private static Publisher<? extends Message> publisher(GatewayApi gateway, Message request) {
        if (request instanceof WatchRequest watch) {
            return gateway.watch(watch);
        } else if (request instanceof ReadEntriesRequest entries) {
            return gateway.readEntries(entries);
        } else if (request instanceof ListProcessesRequest processes) {
            return gateway.listProcesses(processes);
        }
        throw notServed();
    }

    @Override
    public CompletionStage<byte[]> blob(BlobId id) {
        return ConsoleProblems.explained(clients.get().getBlob(id, MAX_BLOB_BYTES));
    }

    @Override
    public CompletionStage<ModelDownloads.Archive> download(ProcessId project) {
        return ConsoleProblems.explained(derived.download(project));
    }

    private static Problem notServed() {
        return Problem.of(
                Status.Code.NOT_FOUND,
                "NO_SUCH_PATH",
                "the local console does not serve this call",
                "use a node's HTTP API");
    }
}
