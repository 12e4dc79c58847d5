package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluator;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Job;
import computer.autonet.protocol.program.Image;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Repeats the computations whose results one log contains (AUDIT-08), with the evaluators of this program. */
final class Recomputation {
    private static final int SHOWN = 300;

    private final Evaluator.Shelf shelf;

    /** What computations have left behind, the last of it: a log may need what is gone from everywhere else (PROG-18). */
    private final Map<BlobId, Bytes> made = new LinkedHashMap<>();

    /** @param blobs those of the export, or of the network */
    Recomputation(Function<BlobId, Optional<Bytes>> blobs) {
        this.shelf = new Evaluator.Shelf() {
            @Override
            public Optional<Bytes> blob(BlobId id) {
                return made(id).or(() -> blobs.apply(id));
            }

            @Override
            public BlobId keep(Bytes content) {
                BlobId id = BlobId.of(content.toArray());
                remember(id, content);
                return id;
            }
        };
    }

    private void remember(BlobId id, Bytes content) {
        synchronized (made) {
            made.put(id, content);
            if (made.size() > Image.MOST_BLOBS) {
                made.remove(made.keySet().iterator().next());
            }
        }
    }

    /** A blob that this has made, if it is one of the last. */
    Optional<Bytes> made(BlobId id) {
        synchronized (made) {
            return Optional.ofNullable(made.get(id));
        }
    }

    /** Why the output that was claimed does not stand; nothing if it does. */
    Optional<String> doubt(Computation claimed) {
        return doubt(claimed, () -> {});
    }

    /** @param past repeats what the log has computed before, if a blob that came of it is missing */
    Optional<String> doubt(Computation claimed, Runnable past) {
        String function = claimed.job().function();
        if (Evaluators.of(function).isEmpty()) {
            return Optional.of("this release cannot compute '" + function
                    + "', so its result cannot be checked: install a release of Autonet that can");
        }
        try {
            Object output = output(claimed.job(), past);
            return output.equals(claimed.output())
                    ? Optional.empty()
                    : Optional.of("the computed result is wrong: '" + function + "' gives " + brief(output)
                            + ", recorded is " + brief(claimed.output()));
        } catch (IllegalArgumentException e) {
            return Optional.of("'" + function + "' cannot process this input: " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException if nothing can be computed */
    Object output(Job job, Runnable past) {
        Evaluator evaluator = Evaluators.of(job.function())
                .orElseThrow(() -> new IllegalArgumentException("nothing here computes '" + job.function() + "'"));
        try {
            return evaluator.evaluate(job.input(), shelf);
        } catch (Evaluator.AbsentException e) {
            past.run();
            return evaluator.evaluate(job.input(), shelf);
        }
    }

    /** Repeats all that a log has computed before an entry. */
    void repeat(Genesis genesis, LogSource source, ProcessId process, long end) {
        Replay<?, ?, ?> log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), process);
        while (log.state().nextSlot() < end) {
            List<Bytes> part = source.entries(process, log.state().nextSlot());
            if (part.isEmpty()) {
                return;
            }
            for (Bytes stored : part) {
                if (log.state().nextSlot() < end) {
                    repeat(log, EntryCodec.read(process, stored));
                }
            }
        }
    }

    /** Takes an entry that is known to hold, and repeats what was computed for it. */
    void repeat(Replay<?, ?, ?> log, SealedEntry entry) {
        log.computation(entry).ifPresent(known -> output(known.job(), () -> {}));
        log.follow(entry);
    }

    private static String brief(Object output) {
        String text = output instanceof Bytes bytes ? bytes.toHex() : output.toString();
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "…";
    }
}
