package computer.autonet.ml.model.llama;

import computer.autonet.port.file.DerivedFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Produces a quantized decoder's tensors in order and only once, a few megabytes at a time. */
abstract class StripeSource {
    private ByteBuffer stripe = ByteBuffer.allocate(0);

    /** Fills the whole target with the tensor's {@code count} rows from {@code first} on. */
    abstract void fill(PackedTensor tensor, int first, int count, ByteBuffer target);

    /** Throws if the source has more than the tensors. */
    abstract void requireEnd();

    /** One section for each tensor, whose pieces are computed when they are asked for. */
    final List<DerivedFile.Content> sections(List<PackedTensor> tensors) {
        PackedTensor last = tensors.get(tensors.size() - 1);
        return tensors.stream()
                .map(tensor -> new DerivedFile.Content(
                        tensor.bytes(),
                        (tensor.rows() - 1) / tensor.stripeRows() + 1,
                        index -> stripe(tensor, index * tensor.stripeRows(), tensor.equals(last))))
                .toList();
    }

    private ByteBuffer stripe(PackedTensor tensor, int first, boolean isLast) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the thread was interrupted");
        }
        int count = Math.min(tensor.stripeRows(), tensor.rows() - first);
        int size = tensor.bytes(count);
        if (stripe.capacity() < size) {
            stripe = ByteBuffer.allocateDirect(size);
        }
        fill(tensor, first, count, stripe.slice(0, size));
        if (isLast && first + count == tensor.rows()) {
            requireEnd();
        }
        return stripe.slice(0, size);
    }
}
