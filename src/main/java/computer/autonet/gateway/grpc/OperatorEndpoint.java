package computer.autonet.gateway.grpc;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Ids;
import computer.autonet.codec.Json;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.Problems;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.keys.KeysException;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.support.Anchors;
import computer.autonet.v1.ActRequest;
import computer.autonet.v1.ActResponse;
import computer.autonet.v1.DrainRequest;
import computer.autonet.v1.DrainResponse;
import computer.autonet.v1.GetClusterRequest;
import computer.autonet.v1.GetClusterResponse;
import computer.autonet.v1.ListIdentitiesRequest;
import computer.autonet.v1.ListIdentitiesResponse;
import computer.autonet.v1.NamedIdentity;
import computer.autonet.v1.OperatorService;
import computer.autonet.v1.Receipt;
import io.grpc.Status;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Every call of {@code operator.proto}: acts for the identities of the node's keystore, by the same way in as any stranger
 * (GATE-14).
 */
public final class OperatorEndpoint implements OperatorService {
    /** Time for the whole way, retries included; far below the ten minutes that the protocol allows. */
    private static final Duration LIFE = Duration.ofMinutes(2);

    /** Another user of the same key may take a nonce between the question and the act; this often is no accident. */
    private static final int ATTEMPTS = 5;

    private final GatewayEndpoint gateway;
    private final Keys keys;
    private final Hash network;
    private final InstantSource clock;
    private final Executor threads;
    private final ClusterNode node;
    private final ActQueues turns = new ActQueues();

    /** The node as a member of its cluster. */
    public interface ClusterNode {
        CompletionStage<GetClusterResponse> cluster();

        /** Begins to leave, as SIGTERM does, and returns at once. */
        void leave();
    }

    /** @param threads sign; an RSA signature takes milliseconds */
    public OperatorEndpoint(
            GatewayEndpoint gateway, Keys keys, Hash network, InstantSource clock, Executor threads, ClusterNode node) {
        this.gateway = gateway;
        this.keys = keys;
        this.network = network;
        this.clock = clock;
        this.threads = threads;
        this.node = node;
    }

    /** Whether a request's path names this service. */
    static boolean serves(String path) {
        return path.startsWith("/" + OperatorService.name + "/");
    }

    @Override
    public CompletionStage<ListIdentitiesResponse> listIdentities(ListIdentitiesRequest request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    var response = ListIdentitiesResponse.newBuilder();
                    for (String name : keys.names()) {
                        Hash address = key(name).identity().address();
                        response.addIdentities(NamedIdentity.newBuilder()
                                .setName(name)
                                .setAddress(Ids.bytes(address))
                                .setAccount(Ids.toProto(ProcessId.owned(Kind.ACCOUNT, network, address))));
                    }
                    return response.build();
                },
                threads);
    }

    @Override
    public CompletionStage<ActResponse> act(ActRequest request) {
        return CompletableFuture.supplyAsync(() -> planned(request), threads)
                .thenCompose(act -> turns.take(act.key().identity(), () -> submit(act, ATTEMPTS)))
                .thenApply(
                        receipt -> ActResponse.newBuilder().setReceipt(receipt).build());
    }

    @Override
    public CompletionStage<GetClusterResponse> getCluster(GetClusterRequest request) {
        return node.cluster();
    }

    @Override
    public CompletionStage<DrainResponse> drain(DrainRequest request) {
        node.leave();
        return CompletableFuture.completedFuture(DrainResponse.newBuilder()
                .setProcess(ProcessHandle.current().pid())
                .build());
    }

    /** An act to be signed, without its nonce. */
    private record Act(SigningKey key, ProcessId target, Command command) {}

    private Act planned(ActRequest request) {
        SigningKey key = key(request.getAs());
        Optional<ProcessId> target =
                request.hasTarget() ? Optional.of(Ids.fromProto(request.getTarget())) : Optional.empty();
        Kind kind = target.filter(id -> request.getKind().isEmpty())
                .map(ProcessId::kind)
                .orElseGet(() -> kind(request.getKind()));
        if (target.isPresent() && target.get().kind() != kind) {
            throw Problem.of(
                    Code.WRONG_TARGET,
                    target.get() + " is no " + kind.label(),
                    "give the id of a " + kind.label() + ", or leave 'kind' out");
        }
        return new Act(key, target.orElseGet(() -> usual(kind, key.identity())), command(kind, request));
    }

    private SigningKey key(String name) {
        try {
            return keys.signer(name);
        } catch (KeysException e) {
            boolean unknown = e.reason() == KeysException.Reason.NAME_UNKNOWN;
            throw Problem.of(
                    unknown ? Status.Code.NOT_FOUND : Status.Code.FAILED_PRECONDITION,
                    e.reason().name(),
                    "the keystore has no usable key '" + name + "'",
                    "use a name that ListIdentities gives, or create the key first");
        }
    }

    private static Kind kind(String label) {
        try {
            return Kind.ofLabel(label);
        } catch (IllegalArgumentException e) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    label.isEmpty() ? "the request names neither a target nor a kind" : String.valueOf(e.getMessage()),
                    "give the id of a process in 'target', or in 'kind' one of " + Kind.all());
        }
    }

    private static Command command(Kind kind, ActRequest request) {
        var commands = KindCodec.of(kind).commands();
        try {
            Bytes body = request.getBodyCase() == ActRequest.BodyCase.JSON
                    ? Json.body(commands, request.getAction(), request.getJson())
                    : Ids.bytes(request.getMessage());
            Optional<? extends Command> command = commands.read(request.getAction(), body);
            if (command.isPresent()) {
                return command.get();
            }
        } catch (CodecException e) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    request.getAction() + ": " + e.getMessage(),
                    "fill the fields that autonet/v1/" + kind + ".proto gives it");
        }
        throw Problem.of(
                Code.UNKNOWN_ACTION,
                "no " + kind + " knows the action '" + request.getAction() + "'",
                "use one of " + commands.names());
    }

    private ProcessId usual(Kind kind, Identity identity) {
        return KindCodec.of(kind)
                .existence()
                .usual(kind, network, identity.address())
                .orElseThrow(() -> Problem.of(
                        Code.INVALID_ARGUMENT,
                        "the request names no target and there is more than one " + kind,
                        "give the id of the " + kind + " in 'target'"));
    }

    private CompletionStage<Receipt> submit(Act act, int attempts) {
        return gateway.nextNonce(act.target(), act.key().identity())
                .thenComposeAsync(
                        nonce -> gateway.submit(sign(act, nonce))
                                .exceptionallyCompose(failure ->
                                        CompletableFuture.failedFuture(open(Problems.of(failure), act, nonce))),
                        threads)
                .exceptionallyCompose(failure -> {
                    Problem problem = Problems.of(failure);
                    return problem.reason().equals(Code.NONCE_USED.name()) && attempts > 1
                            ? submit(act, attempts - 1)
                            : CompletableFuture.failedFuture(problem);
                });
    }

    /** GATE-15: a stranger repeats what it signed, and an act is recorded once; who repeats a request here acts twice. */
    private static Problem open(Problem problem, Act act, long nonce) {
        return problem.status() == Status.Code.UNAVAILABLE
                ? Problem.unavailable(
                        "the command may or may not have been recorded: " + problem.detail(),
                        "ask " + act.target() + " for the next nonce of "
                                + act.key().identity()
                                + " first, and repeat the request only if that is still " + nonce
                                + ", because each request is signed as a new command")
                : problem;
    }

    private Bytes sign(Act act, long nonce) {
        long expires = clock.millis() + LIFE.toMillis();
        try {
            return MessageCodec.sign(
                            act.key(),
                            network,
                            act.target(),
                            act.command(),
                            nonce,
                            expires,
                            Optional.of(Anchors.random()))
                    .raw();
        } catch (IllegalArgumentException e) {
            throw Problem.of(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()), "shorten the act");
        }
    }
}
