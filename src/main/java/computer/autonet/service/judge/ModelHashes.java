package computer.autonet.service.judge;

import computer.autonet.adapter.llm.LocalJudge;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.trial.ReplayableModel;
import java.util.stream.IntStream;

/** The hashes under which a local model enlists (TRIAL-19). They are the same whether it was opened by its name or from a folder. */
final class ModelHashes {
    private ModelHashes() {}

    /** Takes a model whose manifest names its quantization, which changes the method but not the weights' hash. */
    static ReplayableModel of(SavedModel saved) {
        Commitment weights = Commitment.tagged("autonet/judge/weights/1")
                .withAll(saved.manifest().frozen().values().stream()
                        .map(blob -> blob.id().hash())
                        .toList());
        Parameters adapter = saved.parameters();
        // A pretrained model gets an adapter of zeros, which is no part of its weights.
        if (IntStream.range(0, adapter.count()).anyMatch(index -> adapter.at(index) != 0)) {
            weights.with(adapter.id().hash());
        }
        Commitment model = Commitment.tagged("autonet/judge/model/1").with(weights.hash());
        saved.manifest().settings().forEach((key, value) -> model.with(key).with(value));
        saved.manifest().preprocessing().forEach((file, blob) -> {
            // That file also names where the model came from.
            if (!file.equals(Preprocessing.FILE)) {
                model.with(file).with(blob.id().hash());
            }
        });
        if (Preprocessing.from(saved.preprocessing()).input() instanceof Preprocessing.CorpusInput input) {
            input.endTokens().forEach(token -> model.with(token.longValue()));
        }
        Hash method = LocalJudge.method(model.hash());
        return ReplayableModel.of(weights.hash(), method);
    }
}
