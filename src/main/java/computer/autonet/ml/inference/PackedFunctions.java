package computer.autonet.ml.inference;

import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.SavedModel;

/** Turns a quantized language model into the function that markets sell, whose blobs are only the quantized weights (FUNC-08). */
public final class PackedFunctions {
    private PackedFunctions() {}

    /**
     * The function in the form in which it is sold, with the same answers. Packed blobs are cut from this machine's cached weights
     * when they are read, so they take no disk. The first call for a model quantizes and hashes it.
     */
    public static LocalFunction sold(LocalFunction local, int threads) {
        if (!(local.function() instanceof MarketFunction.Model model) || !model.awaitsPacking()) {
            return local;
        }
        BlobSource source = local.blobs();
        ModelManifest given = model.manifest();
        SavedModel packed = LanguageModels.packed(
                ModelLoader.download(GenerationJson.plain(given), model.parameters(source), source),
                threads,
                source.origin());
        ModelManifest manifest =
                PackedForm.mark(given).withFiles(packed.manifest().frozen(), given.preprocessing());
        BlobSource weights = packed.frozenSource();
        return new LocalFunction(
                new MarketFunction.Model(manifest, model.trained()),
                blob -> (manifest.frozen().containsValue(blob) ? weights : source).read(blob),
                local.name());
    }
}
