package computer.autonet.terminal;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Failures;
import computer.autonet.client.Folded;
import computer.autonet.client.Freshness;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.Timer;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.Unverified;
import computer.autonet.client.Verification;
import computer.autonet.client.VerifiedCheckpoint;
import computer.autonet.client.Witness;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.file.IoFailure;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.support.Plural;
import computer.autonet.support.net.ConnectionProblem;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.ReadEntriesRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A command's blocking connection to a gateway. A request that gets no answer fails the command. */
public final class Session implements AutoCloseable {
    /** An id that is not whole, with at least as many digits as tables show. */
    private static final Pattern SHORT = Pattern.compile("([a-z0-9-]+:)?[0-9a-fA-F]{8,63}");

    private static final Pattern SHORT_PROGRAM = Pattern.compile("prog[A-Za-z0-9_-]{4,38}");

    /** CLI-05: the pauses between questions for a process that is not there, three seconds in all. */
    private static final List<Integer> PAUSES_MILLIS = List.of(25, 50, 100, 200, 400, 800, 1_500);

    /** Three default heartbeats. Validators whose last checkpoint is older may have stopped. */
    private static final Duration RECENT = Duration.ofMinutes(30);

    private final NetworkClient client;
    private final ProfilePins pins;
    private final HostPort address;
    private final Duration timeout;
    private final Runnable onClose;

    /** None once something has not come: a command waits in vain only once. */
    private List<Integer> pausesMillis;

    public Session(GatewayApi gateway, HostPort address, Duration timeout, Runnable onClose) {
        this(gateway, address, timeout, PAUSES_MILLIS, onClose);
    }

    /** @param pausesMillis between questions for a process that is not there */
    public Session(
            GatewayApi gateway, HostPort address, Duration timeout, List<Integer> pausesMillis, Runnable onClose) {
        this(new NetworkClient(gateway), ProfilePins.inMemory(), address, timeout, onClose);
        this.pausesMillis = List.copyOf(pausesMillis);
    }

    /** @param timer of the session's client; a simulated one bounds the waits itself */
    public Session(GatewayApi gateway, HostPort address, Duration timeout, Timer timer, Runnable onClose) {
        this(new NetworkClient(gateway, Witness.NONE, timer), ProfilePins.inMemory(), address, timeout, onClose);
    }

    public Session(NetworkClient client, ProfilePins pins, HostPort address, Duration timeout, Runnable onClose) {
        this.pausesMillis = PAUSES_MILLIS;
        this.client = client;
        this.pins = pins;
        this.address = address;
        this.timeout = timeout;
        this.onClose = onClose;
    }

    public GatewayApi gateway() {
        return client.gateway();
    }

    /** This connection without proofs and their waits. Closing either session closes both. */
    public Unverified<Session> live() {
        return Unverified.of(view(liveClient()));
    }

    /** This connection with proofs of another age. Closing either session closes both. */
    public Session at(Freshness freshness) {
        return view(client.at(freshness));
    }

    /** This connection with proofs from a trusted checkpoint, for a command that has no profile yet. */
    public Session verifiedFrom(Hash checkpoint) {
        var verification = new Verification(
                address.toString(), Optional.of(TrustedCheckpoint.of(checkpoint)), Verification.Listener.NONE);
        return view(new NetworkClient(client.gateway(), Witness.NONE, client.timer(), verification));
    }

    private NetworkClient liveClient() {
        return client.live().accept(Risk.OMISSION);
    }

    private Session view(NetworkClient other) {
        return other.equals(client) ? this : new Session(other, pins, address, timeout, onClose);
    }

    public HostPort address() {
        return address;
    }

    public ProfilePins pins() {
        return pins;
    }

    /** The newest checkpoint, if the gateway proves it and validators are at work. Without proofs it is trusted as it comes. */
    public Optional<VerifiedCheckpoint> recentCheckpoint() {
        return await(client.proofs().checkpoint())
                // Under earlier rules another gateway of the network may be too old to give proofs.
                .filter(newest -> RulesFeature.IDLE_CHECKPOINTS.isEnacted(newest.law()))
                .filter(newest -> client.timer().millis() - newest.atMillis() < RECENT.toMillis())
                .filter(newest -> !newest.validators().electorate().isEmpty())
                .filter(newest ->
                        !await(liveClient().committee()).state().electorate().isEmpty());
    }

    public NetworkClient client() {
        return client;
    }

    public <T> T await(CompletionStage<T> answer) {
        return await(answer, timeout.toMillis());
    }

    /** Waits for a blob's transfer without this session's timeout, because the client itself ends one that stalls. */
    public <T> T awaitTransfer(CompletionStage<T> transfer) {
        return await(transfer, Long.MAX_VALUE);
    }

    private <T> T await(CompletionStage<T> answer, long millis) {
        try {
            return client.timer().equals(Timer.MACHINE)
                    ? answer.toCompletableFuture().get(millis, TimeUnit.MILLISECONDS)
                    : awaitSimulated(answer.toCompletableFuture());
        } catch (ExecutionException | CompletionException e) {
            throw failure(e);
        } catch (TimeoutException e) {
            if (client.awaitedCheckpointWithin(timeout)) {
                return await(answer);
            }
            throw CliException.unanswered(
                    "TIMED_OUT",
                    address + " did not answer within " + timeout.toSeconds() + " s",
                    "try again, or wait longer with --timeout");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CliException.ours("INTERRUPTED", "the command was interrupted", "run it again");
        }
    }

    private <T> T awaitSimulated(CompletableFuture<T> answer) throws TimeoutException {
        try {
            return client.timer().await(answer);
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException late && !answer.isCompletedExceptionally()) {
                throw late;
            }
            throw e;
        }
    }

    private RuntimeException failure(Exception failure) {
        Throwable cause = Causes.of(failure);
        var refusal = Failures.refusal(cause);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Optional<CliException> blocked = ConnectionProblem.behind(cause)
                .map(problem -> ConnectionErrors.of(problem, address.toString()))
                .or(() -> Failures.insecure(cause)
                        .map(text ->
                                ConnectionErrors.ofHandshake(IoFailure.withoutJavaNames(text), address.toString())));
        if (blocked.isPresent()) {
            return blocked.get();
        }
        if (cause instanceof StatusRuntimeException) {
            return Failures.said(cause)
                    .or(() -> Failures.obstacle(cause))
                    .<RuntimeException>map(word -> new UnreachableException(address + " cannot answer: " + word, cause))
                    .orElseGet(() -> CliException.unanswered(
                            "UNAVAILABLE",
                            address + " accepted the connection and closed it",
                            "retry, and check that this is the gRPC port, not the HTTP port; TLS needs --ca or https://, and "
                                    + "mutual TLS also --client-certificate"));
        }
        return cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }

    /** What ends a command whose gateway is not there. */
    public static CliException nothingAnswers(HostPort address) {
        return CliException.unanswered(
                "UNAVAILABLE",
                "nothing answers at " + address,
                "start a node with " + Program.called()
                        + " node --config FILE, or name another with --gateway HOST:PORT");
    }

    public <T> List<T> all(Publisher<T> stream) {
        return await(Folded.list(stream));
    }

    /** Fails with instructions for the upgrade if the network's rules are too old for a feature. */
    public void require(RulesFeature feature) {
        feature.unlessEnacted(await(client.law())).ifPresent(refusal -> {
            throw CliException.users(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
    }

    /** The state of a project; fails with NO_SUCH_PROJECT if it does not exist. */
    public ProjectState.Founded project(ProcessId project) {
        if (await(client.project(project)).state() instanceof ProjectState.Founded founded) {
            return founded;
        }
        throw CliException.users(
                "NO_SUCH_PROJECT", "there is no " + project, "check the id that project create printed");
    }

    /** The node's time, milliseconds since 1970. Under a profile, it must pass {@link NetworkClient#requireClock}. */
    public long nowMillis() {
        long now = await(liveClient().gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                .getNowMillis();
        client.requireClock(now);
        return now;
    }

    /**
     * CLI-05: asks until there is an answer, or the pauses are used up. A process is named by the entry of its creator, and begins
     * when that entry's message has arrived.
     */
    private <T> Optional<T> soon(Supplier<Optional<T>> question) {
        for (int pause : pausesMillis) {
            Optional<T> answer = question.get();
            if (answer.isPresent()) {
                return answer;
            }
            pause(pause);
        }
        Optional<T> last = question.get();
        if (last.isEmpty()) {
            pausesMillis = List.of();
        }
        return last;
    }

    public void pause(long millis) {
        client.timer().await(CompletableFuture.runAsync(() -> {}, client.timer().after(millis)));
    }

    /** Empty where the gateway says that nobody created the process. */
    private <T> Optional<T> ifCreated(CompletionStage<T> answer) {
        try {
            return Optional.of(await(answer));
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The state of a process that another one has created and named; empty if it is of another type, or does not begin. */
    public <S> Optional<S> created(ProcessId id, Class<S> type) {
        return soon(() -> ifCreated(client.state(id, type)).flatMap(state -> state));
    }

    /** Waits briefly for a process that another one creates. If it does not begin, the command's own question says so. */
    private ProcessId awaited(ProcessId id) {
        if (!pausesMillis.isEmpty() && KindCodec.of(id.kind()).existence() instanceof Existence.CreatedBy) {
            soon(() -> ifCreated(liveClient().process(id, 0, 1)).filter(seen -> seen.nextSlot() > 0));
        }
        return id;
    }

    /** Whether the text is the start of a process id, with or without its kind. */
    static boolean isShort(String text) {
        return SHORT.matcher(text).matches();
    }

    /** {@code KIND:HEX} with all digits, or with the first ones as tables show them. */
    public ProcessId process(String text) {
        if (!isShort(text)) {
            return awaited(Parse.process(text));
        }
        String prefix = text.toLowerCase(Locale.ROOT);
        return only(
                text,
                () -> client.processes(prefix.substring(prefix.indexOf(':') + 1)),
                id -> id.toString().startsWith(prefix) || id.hash().toHex().startsWith(prefix));
    }

    /** The one process that a short id matches. */
    private ProcessId only(
            String text, Supplier<CompletionStage<List<ProcessId>>> candidates, Predicate<ProcessId> matches) {
        List<ProcessId> found = soon(() -> Optional.of(
                                await(candidates.get()).stream().filter(matches).toList())
                        .filter(ids -> !ids.isEmpty()))
                .orElse(List.of());
        if (found.size() == 1) {
            return found.get(0);
        }
        throw CliException.users(
                "ID_INVALID",
                found.isEmpty()
                        ? "no process has an id that begins with " + text
                        : Plural.count(found.size(), "process") + " have ids that begin with " + text,
                found.isEmpty()
                        ? "look it up: lists of projects, organisations and proposals print ids, and project show those of tasks"
                        : "write more digits of it, or all 64; --json prints whole ids");
    }

    /** {@code KIND:HEX} or the digits alone, all or the first ones. */
    public ProcessId process(Kind kind, String text) {
        String named = text.contains(":") ? text : kind.label() + ":" + text;
        if (!isShort(named)) {
            return awaited(Parse.process(kind, text));
        }
        if (!named.startsWith(kind.label() + ":")) {
            throw Parse.otherKind(kind, text);
        }
        return process(named);
    }

    /** A program by its id or the start of it, in ao's spelling or in hexadecimal digits. */
    public ProcessId program(String text) {
        if (SHORT_PROGRAM.matcher(text).matches()) {
            return only(
                    text,
                    () -> client.processes(ProgramRules.KIND, hexPrefix(text)),
                    id -> ProgramState.text(id.hash()).startsWith(text));
        }
        return isShortProgram(text) ? process(ProgramRules.KIND, text) : Parse.program(text);
    }

    /** The hexadecimal digits that the start of an id in base64 fixes. */
    private static String hexPrefix(String base64) {
        byte[] padded = Base64.getUrlDecoder().decode(base64 + "A".repeat(Math.floorMod(-base64.length(), 4)));
        return HexFormat.of().formatHex(padded).substring(0, base64.length() * 6 / 4);
    }

    static boolean isShortProgram(String text) {
        return ProgramState.id(text).isEmpty()
                && (isShort(text) || SHORT_PROGRAM.matcher(text).matches());
    }

    /** The account of an identity or, as escrow, of a process. */
    public ProcessId account(Hash owner) {
        return await(client.network()).owned(Kind.ACCOUNT, owner);
    }

    /** An act: without an answer nobody knows whether it was applied, and a repetition would be a second one. */
    public Receipt submit(SigningKey key, ProcessId target, Command command) {
        try {
            Receipt receipt = await(client.submit(key, target, command));
            if (!receipt.created().isEmpty() && !client.equals(liveClient())) {
                confirm(receipt);
            }
            return receipt;
        } catch (CliException | UnreachableException e) {
            throw CliException.ours(
                    "OUTCOME_UNKNOWN",
                    address + " did not confirm whether it applied the command to " + target
                            + (e instanceof UnreachableException lost && lost.isUnconfirmedRefusal()
                                    ? " (" + e.getMessage() + ")"
                                    : ""),
                    "check the account or project before retrying, because a retry is a second command");
        }
    }

    /** Callers fund what a receipt names. The command may have been applied even if no checkpoint shows it. */
    private void confirm(Receipt receipt) {
        try {
            await(client.proofs().confirm(receipt));
        } catch (RefusedException e) {
            throw new RefusedException(
                    e.code(),
                    e.detail(),
                    "the command may have created " + receipt.created().get(0)
                            + ", so check that before you repeat it");
        }
    }

    /** To the signer's own account. */
    public Receipt submit(SigningKey key, Command command) {
        return submit(key, account(key.identity().address()), command);
    }

    /** Waits for the first matching entry from a slot on. */
    public Draft awaitEntry(ProcessId process, long fromSlot, Predicate<Draft> wanted) {
        var found = new CompletableFuture<Draft>();
        try (Subscription watch = client.watch(process, fromSlot, entry -> {
            if (wanted.test(entry.draft())) {
                found.complete(entry.draft());
            }
        })) {
            var unused = watch.ended().whenComplete((over, failure) -> {
                if (failure != null && Verification.failed(failure)) {
                    found.completeExceptionally(failure);
                }
            });
            return await(found);
        }
    }

    /** The entries of a process that stand now, from a slot on; their hashes are checked. */
    public List<SealedEntry> entries(ProcessId process, long fromSlot) {
        return all(client.gateway()
                        .readEntries(ReadEntriesRequest.newBuilder()
                                .setProcess(Ids.toProto(process))
                                .setFromSlot(fromSlot)
                                .build()))
                .stream()
                .map(response -> EntryCodec.read(process, Ids.bytes(response.getEntry())))
                .toList();
    }

    @Override
    public void close() {
        onClose.run();
    }
}
