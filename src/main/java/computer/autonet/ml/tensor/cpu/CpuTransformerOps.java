package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.EncoderLayers;
import computer.autonet.ml.tensor.NextToken;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.List;
import java.util.Optional;

/** The steps that class {@code cpu-2} does not compose of its operators, or computes on several threads. */
record CpuTransformerOps(CpuOps ops, Tape tape) implements TransformerOps<CpuTensor> {
    @Override
    public CpuTensor cachedAttention(
            CacheStep step, int layer, int window, CpuTensor queries, CpuTensor keys, CpuTensor values) {
        return ops.constant(new CachedAttention(step, tape.kernels(), tape.loop())
                .attend(layer, window, queries.values(), keys.values(), values.values()));
    }

    @Override
    public List<NextToken> nextTokens(CpuTensor logits, boolean[] greedy) {
        return NextToken.of(logits.values(), greedy, tape.loop());
    }

    @Override
    public Optional<CpuTensor> encoder(EncoderLayers layers, CpuTensor embeddings, int[] lengths, boolean firstOnly) {
        return EncoderPass.runsOn(tape.kernels())
                ? Optional.of(
                        ops.constant(EncoderPass.states(layers, embeddings.matrix(), lengths, firstOnly, tape.loop())))
                : Optional.empty();
    }
}
