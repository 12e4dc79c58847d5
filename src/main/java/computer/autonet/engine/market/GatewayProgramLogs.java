package computer.autonet.engine.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Results;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.serialization.Snapshot;

/** Reads programs' logs through a gateway, within the limits of FUNC-05. */
public record GatewayProgramLogs(NetworkClient client) implements ProgramLogs {
    private static final int MAX_MESSAGES = 20_000;
    private static final int MAX_BYTES = 32 << 20;
    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_BYTES = 1 << 20;

    @Override
    public History read(Hash program, long message, long answered) {
        requireWithinLimits(message < MAX_MESSAGES);
        var id = new ProcessId(ProgramRules.KIND, program);
        var rules = new ProgramRules();
        var results = new Results();
        ProgramState state = rules.initial(id, await(client.genesis()));
        List<Letter> messages = new ArrayList<>();
        NavigableMap<Long, Snapshot> snapshots = new TreeMap<>();
        Deque<Bytes> page = new ArrayDeque<>();
        long bytes = 0;
        long gas = 0;
        for (long slot = 0; state.next() <= message || state.answered() < answered; slot++) {
            if (page.isEmpty() && !page.addAll(await(client.stored(id, slot, PAGE_ENTRIES, PAGE_BYTES)))) {
                throw new MarketModel.InvalidRequestException(
                        "NO_SUCH_MESSAGE",
                        "the program's log does not reach message " + message,
                        "check the number and the program");
            }
            bytes += page.element().size();
            Draft entry = EntryCodec.read(id, page.remove()).draft();
            for (Event event : entry.events()) {
                state = event instanceof ProgramEvent own ? rules.evolve(state, own, entry) : state;
                messages.addAll(state.inbox()
                        .subMap((long) messages.size(), message + 1)
                        .values());
            }
            for (ProgramRequest.Computed result : results.with(entry).stream().toList()) {
                gas += result.answers().stream().mapToLong(Answer::gas).sum();
                result.image().ifPresent(image -> snapshots.put(image.next(), new Snapshot(image, result.root())));
            }
            requireWithinLimits(bytes <= MAX_BYTES && gas <= MAX_GAS);
        }
        return new History(state, messages, snapshots);
    }

    private static void requireWithinLimits(boolean within) {
        if (!within) {
            throw new MarketModel.InvalidRequestException(
                    "TOO_LARGE",
                    "the log has more than " + MAX_MESSAGES + " messages, " + (MAX_BYTES >> 20) + " MiB or " + MAX_GAS
                            + " gas up to this message",
                    "name an earlier message, or check the log with program export and verify");
        }
    }

    @Override
    public Optional<Bytes> blob(BlobId id, int maxBytes) {
        try {
            return Optional.of(Bytes.of(await(client.getBlob(id, maxBytes))));
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    private <T> T await(CompletionStage<T> stage) {
        try {
            return client.timer().await(stage.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RuntimeException cause ? cause : e;
        }
    }
}
