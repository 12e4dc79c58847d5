package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.testkit.FaultyDevice;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecryptingTrainerTest {
    /** DEVICE-04 */
    @Test
    void theCpuBehindADeviceReadsEncryptedWeights() {
        EncodedExamples texts = SampleModel.LORA_TEXT.examples(2);
        ModelFamily.Design design =
                new BertFamily().withRandomWeights(new EncoderShape(1, 8, 2, 8, 100, 12, 1e-12f), texts, 2);
        var cipher = new BlobCipher(Optional.of(Salt.of(Hash.digest("key").toArray())));
        Map<String, byte[]> stored = new HashMap<>(design.frozen());
        stored.replaceAll((name, weights) -> cipher.encrypt(weights));
        Map<String, BlobRef> files = new HashMap<>();
        stored.forEach((name, bytes) -> files.put(name, new BlobRef(BlobId.of(bytes), bytes.length)));
        ModelManifest model = design.manifest().withFiles(files, Map.of());
        var device = new FaultyDevice(Backend.cpu(1), FaultyDevice.Fault.NONE);
        Trainer trainer = DecryptingTrainer.of(
                device.trainer(FaultyDevice.LAST_ONLY), model, cipher, BlobSource.of(stored.values()));
        Trainer cpu = trainer.reference(model).orElseThrow().trainer();
        float[] parameters = cpu.initial(model, 1);

        double[] losses = Town.get(cpu.measure(model, parameters, texts)).losses();

        assertThat(device.validations).hasValue(0);
        assertThat(Town.get(trainer.measure(model, parameters, texts)).losses()).isEqualTo(losses);
        assertThat(device.validations).hasValue(1);
    }
}
