package computer.autonet.toy.calculator;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.port.Blobs;
import computer.autonet.process.host.Hosting;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** All that a calculator says of itself. Its commands, events and states are bytes, and it asks its hosts for threads. */
public final class CalculatorKind implements KindDefinition<Bytes, Run, Ran>, Hosting {
    public static final Kind CALCULATOR = Kind.of(900_002, "calculator");

    /** What a test lets processes wait for before they recover. */
    private static volatile Function<Blobs, CompletionStage<?>> preparation =
            blobs -> CompletableFuture.completedFuture("");

    private static volatile String thread = "";

    public static void prepareBy(Function<Blobs, CompletionStage<?>> what) {
        preparation = what;
    }

    /** The name of the thread that computed last. */
    public static String thread() {
        return thread;
    }

    static void computedBy(String name) {
        thread = name;
    }

    @Override
    public Kind kind() {
        return CALCULATOR;
    }

    @Override
    public Existence existence() {
        return new Existence.PerNetwork();
    }

    @Override
    public ByVersion<Rules<Bytes, Run, Ran>> rules() {
        return ByVersion.of(new CalculatorRules());
    }

    @Override
    public StateForm<Bytes> states() {
        return StateForm.ofBytes(stack -> stack, stack -> stack);
    }

    @Override
    public Vocabulary<Run> commands() {
        return Vocabulary.ofBytes("Run", Run.class, Run::body, Run::read);
    }

    @Override
    public Vocabulary<Ran> events() {
        return Vocabulary.ofBytes("Ran", Ran.class, Ran::body, Ran::read);
    }

    @Override
    public List<BlobId> blobs(Ran ran) {
        return ran.read();
    }

    @Override
    public String dispatcher() {
        return Hosting.COMPUTING;
    }

    @Override
    public CompletionStage<?> prepare(ProcessId process, Blobs blobs) {
        return preparation.apply(blobs);
    }
}
