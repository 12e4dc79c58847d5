package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;

/** Opens text encoders with 8-bit linear layers (KERNEL-19). They have the blobs of the exact ones, and are rounded once loaded. */
public final class QuantizedEncoders {
    private QuantizedEncoders() {}

    /** Opens any model that does not generate text, with the quantization of its manifest. A quantized one cannot be trained. */
    public static TrainableModel open(SavedModel saved, int threads) {
        Quantization quantization = Quantization.of(saved.manifest());
        quantization.requireSupport(false, Quantization.isEncoder(saved.manifest()));
        TrainableModel model = Quantization.NONE.apply(saved).open(threads);
        if (model instanceof CpuModel cpu && cpu.network() instanceof BertNetwork bert) {
            round(bert.encoder().layers(), quantization);
        }
        return model;
    }

    /** Call it after the weights are loaded, and before the layers are used. */
    static void round(TextBackbone.Layers layers, Quantization quantization) {
        quantization.requireSupport(false, layers instanceof EncoderWeights.Holder);
        if (quantization != Quantization.NONE) {
            ((EncoderWeights.Holder) layers).weights().round();
        }
    }
}
