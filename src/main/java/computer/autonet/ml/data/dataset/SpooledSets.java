package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntToLongFunction;

/** Cuts a stream of records into sets of given sizes, which it keeps on disk. */
final class SpooledSets extends AbstractList<EncodedExamples> implements RandomAccess {
    private final ScratchFolder scratch;
    private final ExampleSchema schema;
    private final IntToLongFunction sizes;
    private final List<Path> files = new ArrayList<>();
    private EncodedExamples.Builder current;

    SpooledSets(ScratchFolder scratch, ExampleSchema schema, IntToLongFunction sizes) {
        this.scratch = scratch;
        this.schema = schema;
        this.sizes = sizes;
        this.current = EncodedExamples.builder(schema);
    }

    void append(byte[] record) {
        RawExample.append(record, schema.input(), current);
        if (current.count() == sizes.applyAsLong(files.size())) {
            flush();
        }
    }

    /** Ends the current set, even if it is short. */
    void flush() {
        if (current.count() == 0) {
            return;
        }
        try {
            files.add(Files.write(scratch.newPath(), current.build().toBytes()));
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        current = EncodedExamples.builder(schema);
    }

    @Override
    public EncodedExamples get(int index) {
        try {
            return EncodedExamples.parse(Files.readAllBytes(files.get(index)));
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
    }

    @Override
    public int size() {
        return files.size();
    }
}
