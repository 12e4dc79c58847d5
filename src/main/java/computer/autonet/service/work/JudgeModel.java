package computer.autonet.service.work;

import computer.autonet.base.Hash;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The one language model of a node's judges. Any failure of it becomes an abstention (COURT-19). */
public final class JudgeModel implements AutoCloseable {
    /** What a node needs without the model. */
    private static final long NODE_BYTES = 2L << 30;

    /** Opens a model by its name or folder. */
    public interface Opener {
        LocalModel open(String name, Consumer<String> progress);
    }

    private final String name;
    private final Opener opener;
    private final long heapBytes;
    private final LongConsumer reserved;
    private volatile @Nullable LocalModel model;
    private volatile boolean closed;
    private @Nullable Thread computing;

    /**
     * @param name empty if the node should not judge
     * @param reserved is told the size of the weights, once the model is open
     */
    public JudgeModel(String name, Opener opener, long heapBytes, LongConsumer reserved) {
        this.name = name;
        this.opener = opener;
        this.heapBytes = heapBytes;
        this.reserved = reserved;
    }

    String name() {
        return name;
    }

    /** The name under which it enlists; empty until it is open. */
    Optional<String> enlistment() {
        return Optional.ofNullable(model).map(open -> open.enlistment().name());
    }

    /** Downloads and hashes the model, unless it is open or has no name. Throws if it is missing or too large. */
    void open(Consumer<String> progress) {
        if (model != null || name.isEmpty()) {
            return;
        }
        LocalModel opened = opener.open(name, progress);
        long weights = opened.weightBytes();
        if (heapBytes - weights < Math.min(NODE_BYTES, heapBytes / 2)) {
            opened.close();
            throw new UserError(
                    "OUT_OF_MEMORY",
                    name + " and the node need a heap of " + ((weights + NODE_BYTES) >> 20) + " MiB, and it has "
                            + (heapBytes >> 20),
                    "raise AUTONET_HEAP, or judge on a larger machine");
        }
        reserved.accept(weights);
        model = opened;
        if (closed) {
            opened.close();
        }
    }

    /**
     * A judge that votes under this name, and abstains unless it is the model's. One thread at a time may ask it.
     *
     * @param failed is told why it abstained, which only the operator may learn
     */
    Judge judge(String enlisted, Consumer<RuntimeException> failed) {
        return new Judge() {
            @Override
            public String model() {
                return enlisted;
            }

            @Override
            public Judgement judge(Brief brief) {
                LocalModel open = model;
                return open == null || !open.enlistment().name().equals(enlisted)
                        ? abstention("it does not have the court's model")
                        : ask(open, brief, failed);
            }
        };
    }

    private Judge.Judgement ask(LocalModel open, Judge.Brief brief, Consumer<RuntimeException> failed) {
        setComputing(Thread.currentThread());
        try {
            return open.judge().judge(brief);
        } catch (CancellationException e) {
            // Nothing is saved, so that a restarted node judges the case.
            throw e;
        } catch (RuntimeException e) {
            if (closed) {
                throw e;
            }
            failed.accept(e);
            return abstention("its model failed on this case");
        } finally {
            setComputing(null);
            var unused = Thread.interrupted();
        }
    }

    private static Judge.Judgement abstention(String cause) {
        byte[] note = JudgeNote.encode("abstains: " + cause);
        return new Judge.Judgement(0, Hash.digest(note), note);
    }

    private synchronized void setComputing(@Nullable Thread thread) {
        computing = thread;
    }

    /** Makes the running judgement, if any, throw {@link CancellationException}. */
    synchronized void cancel() {
        if (computing != null) {
            computing.interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        cancel();
        Optional.ofNullable(model).ifPresent(LocalModel::close);
    }
}
