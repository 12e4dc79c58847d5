package computer.autonet.port.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The bytes of a {@link MarketFunction}: {@code AFN1}, a letter for its kind, and its components (FUNC-01). */
final class FunctionEncoding {
    private static final int MAGIC = 0x41464e31;

    /** The version of the requests that a language model takes, if it is not the first. */
    private static final String REQUESTS = "requests";

    /** The version of a {@link PackedForm}. */
    private static final String PACKED = "packed";

    /** Precedes a model with one of the {@link #LATER_SETTINGS}, or a quantized encoder. It is part of the hash that names such a function. */
    private static final byte LATER = 'N';

    private static final List<String> LATER_SETTINGS = List.of(PretrainedHead.SETTING, REQUESTS, PACKED);

    private FunctionEncoding() {}

    static byte[] write(MarketFunction function) {
        ByteBuffer out = ByteBuffer.allocate(MarketFunction.MAX_BYTES).putInt(MAGIC);
        if (function instanceof MarketFunction.Model model) {
            if (isLater(model.manifest())) {
                out.put(LATER);
            }
            model.trained()
                    .ifPresentOrElse(id -> out.put((byte) 'T').put(id.hash().toArray()), () -> out.put((byte) 'M'));
            out.put(model.manifest().toBytes());
        } else if (function instanceof MarketFunction.RowProgram program) {
            out.put((byte) 'P');
            for (BlobRef blob : List.of(program.module(), program.script())) {
                out.put(blob.id().hash().toArray()).putInt(blob.size());
            }
            out.putInt(program.gas());
        } else {
            out.put((byte) 'L');
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static boolean isLater(ModelManifest manifest) {
        return LATER_SETTINGS.stream().anyMatch(manifest.settings()::containsKey)
                || (manifest.schema().hasLabels() && Quantization.of(manifest) != Quantization.NONE);
    }

    /** Throws for a quantization, head or form that only a later release can compute, and for weights that must not travel. */
    private static void requireSold(MarketFunction.Model model) {
        ModelManifest manifest = model.manifest();
        var unusedHead = PretrainedHead.of(manifest);
        boolean packed = MarketFunction.Model.travelsPacked(manifest);
        if (manifest.settings().getOrDefault(REQUESTS, "").equals("2")) {
            throw new MarketModel.InvalidRequestException(
                    "MODEL_UNSUPPORTED",
                    "this function is retired, because it could give wrong choices and cut JSON",
                    "name the model with --model");
        }
        if (!manifest.settings().getOrDefault(REQUESTS, "3").equals("3")
                || packed != manifest.settings().containsKey(PACKED)
                || model.awaitsPacking()) {
            throw unknown();
        }
    }

    static MarketFunction read(byte[] description) {
        ByteBuffer in = ByteBuffer.wrap(description);
        try {
            if (description.length > MarketFunction.MAX_BYTES || in.getInt() != MAGIC) {
                throw unknown();
            }
            byte letter = in.get();
            MarketFunction function = switch (letter == LATER ? in.get() : letter) {
                case 'M' -> new MarketFunction.Model(ModelManifest.parse(take(in, in.remaining())));
                case 'T' -> {
                    var parameters = new BlobId(Hash.of(take(in, Hash.SIZE)));
                    yield new MarketFunction.Model(
                            ModelManifest.parse(take(in, in.remaining())), Optional.of(parameters));
                }
                case 'P' -> new MarketFunction.RowProgram(blob(in), blob(in), in.getInt());
                case 'L' -> new MarketFunction.LogResolution();
                default -> throw unknown();
            };
            if (!Arrays.equals(write(function), description)) {
                throw unknown();
            }
            if (function instanceof MarketFunction.Model model) {
                requireSold(model);
            }
            return function;
        } catch (BufferUnderflowException | IllegalArgumentException | TrainingException e) {
            throw unknown();
        }
    }

    private static BlobRef blob(ByteBuffer in) {
        return new BlobRef(new BlobId(Hash.of(take(in, Hash.SIZE))), in.getInt());
    }

    private static byte[] take(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static MarketModel.InvalidRequestException unknown() {
        return new MarketModel.InvalidRequestException(
                "MODEL_UNSUPPORTED",
                "the blob describes no function that this release knows",
                "check its id, or upgrade Autonet");
    }
}
