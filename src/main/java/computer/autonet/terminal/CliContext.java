package computer.autonet.terminal;

import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.llm.Writers;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.Trainer;
import java.util.function.Supplier;

/**
 * The services that the application supplies to commands: keystores, trainer and connections.
 *
 * @param trainer made when first needed: only {@code project create} does
 */
public record CliContext(
        KeyFiles keyFiles,
        Supplier<Trainer> trainer,
        ImageSets images,
        ModelDesigner designer,
        Writers writers,
        Compression compression,
        Connector connector) {
    /** With connections over gRPC. */
    public static CliContext of(
            KeyFiles keyFiles,
            Supplier<Trainer> trainer,
            ImageSets images,
            ModelDesigner designer,
            Writers writers,
            Compression compression) {
        return new CliContext(keyFiles, trainer, images, designer, writers, compression, new GrpcConnector());
    }
}
