package computer.autonet.port.market;

import computer.autonet.base.BlobId;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.DeclaredModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A function that a market can sell without a project (FUNC-01). It is identified by the hash of its description, so other
 * arithmetic, such as quantized weights, needs another manifest or kind.
 */
public sealed interface MarketFunction {
    /** The largest description. */
    int MAX_BYTES = DeclaredModel.MAX_BYTES + 64;

    int GAS_PER_UNIT = 1_000_000;

    /** Compiling a module is not paid for, and takes many times its size in memory. */
    int MAX_MODULE_BYTES = 4 << 20;

    /** The blobs that a provider must fetch, without the description. */
    List<BlobRef> blobs();

    /** An estimate of the heap that a provider needs. */
    long heapBytes();

    /** The size of the weights that a provider maps from its disk, outside the heap. */
    default long mappedBytes() {
        return 0;
    }

    /** Its blobs from the network, behind the user's cache. */
    default BlobSource cached(BlobSource network) {
        return network.cached();
    }

    /** The canonical description. */
    default byte[] toBytes() {
        return FunctionEncoding.write(this);
    }

    default BlobId id() {
        return BlobId.of(toBytes());
    }

    /**
     * Reads a description.
     *
     * @throws MarketModel.InvalidRequestException MODEL_UNSUPPORTED for any other bytes, which a later release may understand
     */
    static MarketFunction parse(byte[] description) {
        return FunctionEncoding.read(description);
    }

    /** The units that pay for this much gas; at least one. */
    static int unitsOfGas(long gas) {
        return Math.toIntExact(Math.max(1, (gas + GAS_PER_UNIT - 1) / GAS_PER_UNIT));
    }

    /**
     * A model. A unit is a token if it generates, and otherwise an input.
     *
     * @param trained the blob of its parameters; empty for a pretrained base, whose trainable parameters are zero
     */
    record Model(ModelManifest manifest, Optional<BlobId> trained) implements MarketFunction {
        /** The limit of release 0.5. */
        private static final long MAX_UNPACKED_BYTES = 10_000_000_000L;

        public Model(ModelManifest base) {
            this(base, Optional.empty());
        }

        /**
         * Whether a model is sold only with its weights in packed form, and with token ids in its replies (FUNC-08). Smaller 8-bit
         * language models remain the functions that release 0.5 sells.
         */
        public static boolean travelsPacked(ModelManifest manifest) {
            return mapsWeights(manifest)
                    && (PackedForm.isPacked(manifest)
                            || Quantization.of(manifest) != Quantization.INT8
                            || BlobRef.totalSize(manifest.frozen()) > MAX_UNPACKED_BYTES);
        }

        /** An encoder rounds its weights in the heap. */
        private static boolean mapsWeights(ModelManifest manifest) {
            return Quantization.of(manifest) != Quantization.NONE
                    && !manifest.schema().hasLabels();
        }

        /** Whether it must be packed before it can be sold. */
        public boolean awaitsPacking() {
            return travelsPacked(manifest) && !PackedForm.isPacked(manifest);
        }

        public boolean generates() {
            return manifest.schema().target() instanceof ExampleSchema.NextToken;
        }

        /** Waits for {@code source} if the model is trained. */
        public Parameters parameters(BlobSource source) {
            return parameterBlob()
                    .map(blob -> Parameters.decode(
                            source.read(blob).toCompletableFuture().join()))
                    .orElseGet(() -> Parameters.of(new float[manifest.parameterCount()]));
        }

        private Optional<BlobRef> parameterBlob() {
            return trained.map(id -> new BlobRef(id, Math.toIntExact(Parameters.size(manifest.parameterCount()))));
        }

        @Override
        public List<BlobRef> blobs() {
            List<BlobRef> blobs = new ArrayList<>(manifest.frozen().values());
            blobs.addAll(manifest.preprocessing().values());
            parameterBlob().ifPresent(blobs::add);
            return blobs;
        }

        /** Packed weights are cached as one file, and their blobs would double it. */
        @Override
        public BlobSource cached(BlobSource network) {
            BlobSource cached = network.cached();
            return PackedForm.isPacked(manifest)
                    ? BlobSource.from(
                            cached.origin(),
                            blob -> (manifest.frozen().containsValue(blob) ? network : cached).read(blob))
                    : cached;
        }

        @Override
        public long mappedBytes() {
            return mapsWeights(manifest) ? PackedForm.heldBytes(manifest) : 0;
        }

        /** An exact decoder keeps its weights as they are stored, while an encoder also decodes and packs them. */
        private long heapForWeights() {
            long stored = BlobRef.totalSize(manifest.frozen());
            if (!mapsWeights(manifest)) {
                return generates() ? stored + stored / 2 : 4 * stored;
            }
            long largest = manifest.frozen().values().stream()
                    .mapToLong(BlobRef::size)
                    .max()
                    .orElse(0);
            // First the blobs that are being read, and later the keys and values.
            return Math.max(Math.min(stored, 3 * largest), mappedBytes() / 8);
        }

        @Override
        public long heapBytes() {
            return heapForWeights()
                    + 8 * BlobRef.totalSize(manifest.preprocessing())
                    + MemoryAllowance.forWeights(manifest.parameterCount(), 0)
                    + 4L * Pieces.MAX_BYTES;
        }
    }

    /** A function on the WebAssembly runtime. A unit is a million gas. */
    sealed interface Metered extends MarketFunction {
        /** A program's 64 MiB twice, its compiled code, and a piece with its answer. */
        @Override
        default long heapBytes() {
            return 256L << 20;
        }
    }

    /**
     * A module that maps each row to an output (FUNC-04).
     *
     * @param script the source that the module evaluates at its start; of size 0 if there is none
     * @param gas the limit for one row
     */
    record RowProgram(BlobRef module, BlobRef script, int gas) implements Metered {
        public static final int MAX_GAS = 500_000_000;
        public static final int MAX_ROW_BYTES = 1 << 20;
        private static final int MAX_SCRIPT_BYTES = 8 << 20;

        public RowProgram {
            if (gas < GAS_PER_UNIT
                    || gas > MAX_GAS
                    || module.size() < 1
                    || module.size() > MAX_MODULE_BYTES
                    || script.size() < 0
                    || script.size() > MAX_SCRIPT_BYTES) {
                throw new IllegalArgumentException("a program's gas or size is out of range");
            }
        }

        @Override
        public List<BlobRef> blobs() {
            return script.size() == 0 ? List.of(module) : List.of(module, script);
        }
    }

    /** Recomputes any program's reply and memory from its log (FUNC-05). */
    record LogResolution() implements Metered {
        @Override
        public List<BlobRef> blobs() {
            return List.of();
        }
    }
}
