package computer.autonet.agent;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.Intent;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.Ids;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import computer.autonet.v1.SubmitRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The write-ahead record of one request that spends money. Each step's signed message is on disk before it is sent. A retry
 * resends those bytes, which a process applies once (PROC-06), and after a refusal continues with their nonce (WORK-01).
 */
public final class PaidRequest {
    /** Longer than a provider usually has for an answer. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(15);

    private static final long POLL_MILLIS = 50;

    private final ActingAgent agent;
    private final Session session;
    private final Path file;
    private final ObjectNode saved;

    /** The steps whose saved message this call has found in the log. Any other must keep its nonce. */
    private final Set<String> logged = new HashSet<>();

    private PaidRequest(ActingAgent agent, Path file, ObjectNode saved) {
        this.agent = agent;
        this.session = agent.session().live().accept(Risk.RECEIPT);
        this.file = file;
        this.saved = saved;
    }

    /** The steps of a request, which return its result. */
    public interface Steps {
        ObjectNode run(PaidRequest request) throws IOException, InterruptedException;
    }

    /** Runs or continues a request, or returns its saved result. Requests take turns, also among servers with one root. */
    public static ObjectNode once(AgentRoot root, ActingAgent agent, String requestId, Hash arguments, Steps steps)
            throws IOException, InterruptedException {
        Path folder = root.state("requests");
        Path file = file(root, agent, requestId);
        try (OwnedFile turn = awaitTurn(folder)) {
            ObjectNode saved =
                    Files.notExists(file) ? JSON.createObjectNode().put("arguments", arguments.toHex()) : read(file);
            if (!saved.path("arguments").asText().equals(arguments.toHex())) {
                throw new UserError(
                        "REQUEST_ID_REUSED",
                        "request_id '" + requestId + "' was used with other arguments",
                        "repeat those arguments, or use a new id for a new payment");
            }
            if (saved.get("result") instanceof ObjectNode result) {
                return result.put("repeated", true);
            }
            agent.requireActive();
            var request = new PaidRequest(agent, file, saved);
            ObjectNode result = steps.run(request);
            saved.retain("arguments").set("result", result);
            request.save();
            return result;
        }
    }

    /** The saved result of a request; empty unless it has finished. */
    public static Optional<JsonNode> result(AgentRoot root, ActingAgent agent, String requestId) throws IOException {
        Path file = file(root, agent, requestId);
        return Files.exists(file) ? Optional.ofNullable(read(file).get("result")) : Optional.empty();
    }

    private static Path file(AgentRoot root, ActingAgent agent, String requestId) throws IOException {
        return root.state("requests")
                .resolve(Hash.digest(agent.id() + " " + requestId).toHex() + ".json");
    }

    private static ObjectNode read(Path file) throws IOException {
        if (MarketJson.read(Bytes.of(Files.readAllBytes(file))) instanceof ObjectNode saved) {
            return saved;
        }
        throw damaged(file);
    }

    private static UserError damaged(Path file) {
        return new UserError(
                "OUTCOME_UNKNOWN", file + " is damaged", "check the id's payments before you use a new request_id");
    }

    private static OwnedFile awaitTurn(Path folder) throws IOException, InterruptedException {
        for (long waited = 0; waited < MAX_WAIT.toMillis(); waited += POLL_MILLIS) {
            Optional<OwnedFile> lock = OwnedFile.take(folder, "lock");
            if (lock.isPresent()) {
                return lock.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new UserError("BUSY", "another payment is still running", "retry with the same request_id");
    }

    ActingAgent agent() {
        return agent;
    }

    /** The entry of a step's command, which is sent unless an earlier attempt's was applied. */
    Draft submit(String step, ProcessId target, Supplier<Command> command) {
        return applied(step, target)
                .orElseGet(() -> entry(
                        target,
                        recording(
                                        step,
                                        target,
                                        () -> session.await(
                                                session.client().submit(agent.key(), target, command.get())))
                                .slot()));
    }

    /** Saves each message that {@code work} signs. It may sign another only after the previous one has cost nothing. */
    <T> T recording(String step, ProcessId target, Supplier<T> work) {
        long unused = firstSlot(target);
        session.client().resume(agent.key(), target, logged.contains(step) ? List.of() : attempts(step));
        var open = new AtomicBoolean(true);
        session.client().beforeSending(message -> record(step, message, open));
        try {
            T result = work.get();
            session.client().beforeSending(message -> {});
            return result;
        } finally {
            synchronized (this) {
                open.set(false);
            }
        }
    }

    /** After a timeout or cancellation, the client's threads must not send what a retry would not know of. */
    private synchronized void record(String step, Message message, AtomicBoolean open) {
        if (!open.get()) {
            throw new CancellationException();
        }
        logged.remove(step);
        List<Intent.Attempt> before = attempts(step);
        ObjectNode earlier = saved.putObject(step)
                .put("id", message.id().toHex())
                .put("message", message.raw().toHex())
                .putObject("earlier");
        before.stream()
                .filter(attempt -> attempt.nonce() == message.nonce())
                .forEach(attempt -> earlier.put(attempt.id().toHex(), attempt.expiresMillis()));
        save();
    }

    /** The step's saved message, and the earlier ones with its nonce. */
    private List<Intent.Attempt> attempts(String step) {
        JsonNode sent = saved.get(step);
        if (sent == null) {
            return List.of();
        }
        if (!(Message.read(Bytes.ofHex(sent.required("message").asText()).toArray()) instanceof Message last)) {
            throw damaged(file);
        }
        var attempts = new ArrayList<>(List.of(Intent.Attempt.of(last)));
        for (var earlier : sent.path("earlier").properties()) {
            attempts.add(new Intent.Attempt(
                    Hash.ofHex(earlier.getKey()),
                    last.nonce(),
                    earlier.getValue().asLong()));
        }
        return attempts;
    }

    /** Completes the step's saved message. Empty if there is none, or if the gateway refuses it and shows no entry for it. */
    Optional<Draft> applied(String step, ProcessId target) {
        Optional<Draft> entry = resend(step, target);
        entry.ifPresent(found -> logged.add(step));
        return entry;
    }

    /** The certified entry of a step. Without this, another request's failure could pass for the step's, which would be paid again. */
    Draft confirm(String step, ProcessId target, Draft shown) {
        if (!session.client().verifies()) {
            return shown;
        }
        Draft certified = session.at(Freshness.NEXT).awaitEntry(target, shown.slot(), entry -> true);
        if (certified.input() instanceof Input.Signed signed
                && attempts(step).stream().anyMatch(attempt -> attempt.id().equals(signed.id()))) {
            return certified;
        }
        throw session.client().lie("names the entry of another message in " + target.brief());
    }

    private Optional<Draft> resend(String step, ProcessId target) {
        JsonNode sent = saved.get(step);
        if (sent == null) {
            return Optional.empty();
        }
        var again = SubmitRequest.newBuilder()
                .setMessage(Ids.bytes(Bytes.ofHex(sent.required("message").asText())))
                .build();
        try {
            return Optional.of(entry(
                    target,
                    session.await(session.gateway().submit(again)).getReceipt().getSlot()));
        } catch (RefusedException e) {
            if (!e.is(Code.NONCE_USED) && !e.is(Code.EXPIRED)) {
                throw e;
            }
        }
        // Receipts are not kept for ever, but the log is.
        List<Hash> ids = attempts(step).stream().map(Intent.Attempt::id).toList();
        long from = firstSlot(target);
        var found = new CompletableFuture<Optional<Draft>>();
        session.await(session.client().entries(target, () -> from, entry -> {
            if (entry.draft().input() instanceof Input.Signed signed && ids.contains(signed.id())) {
                found.complete(Optional.of(entry.draft()));
            }
        }));
        return found.getNow(Optional.empty());
    }

    /** A slot before which a process's log has nothing of this request. */
    long firstSlot(ProcessId process) {
        ObjectNode slots = saved.withObjectProperty("slots");
        if (!slots.has(process.toString())) {
            slots.put(
                    process.toString(),
                    session.await(session.client().process(process, 0, 1)).nextSlot());
        }
        return slots.required(process.toString()).asLong();
    }

    boolean hasBegun(String step) {
        return saved.has(step);
    }

    /** Lets a retry repeat steps whose outcome is known. */
    void forget(String... steps) {
        saved.remove(List.of(steps));
        save();
    }

    private Draft entry(ProcessId process, long slot) {
        return session.awaitEntry(process, slot, entry -> true);
    }

    private void save() {
        try {
            WholeFile.replacePrivate(file, ByteBuffer.wrap(JSON.writeValueAsBytes(saved)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
