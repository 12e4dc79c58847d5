package computer.autonet.ml.data.dataset.split;

import computer.autonet.base.BlobId;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.SpoolFile;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;

/** Cuts a stream of records into sets of given sizes, which it keeps on disk. */
public final class SpooledSets extends AbstractList<EncodedExamples> implements RandomAccess {
    private record Extent(long start, int length, BlobId id) {}

    private final SpoolFile spool;
    private final ExampleSchema schema;
    private final IntToLongFunction sizes;
    private final List<Extent> sets = new ArrayList<>();
    private EncodedExamples.Builder current;

    SpooledSets(ScratchFolder scratch, ExampleSchema schema, IntToLongFunction sizes) {
        this.spool = scratch.newSpool();
        this.schema = schema;
        this.sizes = sizes;
        this.current = EncodedExamples.localBuilder(schema);
    }

    void append(byte[] record) {
        append(record, 1);
    }

    void append(byte[] record, float weight) {
        RawExample.append(record, schema.input(), current);
        current.weigh(weight);
        if (current.count() == sizes.applyAsLong(sets.size())) {
            flush();
        }
    }

    /** Ends the current set, even if it is short. */
    void flush() {
        if (current.count() == 0) {
            return;
        }
        sets.add(write(current.build()));
        current = EncodedExamples.localBuilder(schema);
    }

    /** Replaces each finished set, one at a time. */
    void rewrite(UnaryOperator<EncodedExamples> change) {
        for (int index = 0; index < sets.size(); index++) {
            sets.set(index, write(change.apply(get(index))));
        }
    }

    private Extent write(EncodedExamples set) {
        ByteBuffer bytes = set.asBuffer();
        var extent = new Extent(spool.size(), bytes.remaining(), set.id());
        spool.append(bytes);
        return extent;
    }

    @Override
    public EncodedExamples get(int index) {
        Extent set = sets.get(index);
        return EncodedExamples.wrapLocal(spool.read(set.start(), set.length()).array());
    }

    /** The hash of each set, without reading it. */
    public List<BlobId> ids() {
        return sets.stream().map(Extent::id).toList();
    }

    @Override
    public int size() {
        return sets.size();
    }
}
