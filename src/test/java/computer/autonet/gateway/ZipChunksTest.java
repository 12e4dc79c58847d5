package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelOrigin;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZipChunksTest {
    @Test
    void http16AModelWithFrozenWeightsAndATokenizerIsReadFromItsZip(@TempDir Path folder) throws IOException {
        Path data = Files.writeString(folder.resolve("data.csv"), "text,y\n" + "good,a\nbad,b\n".repeat(20));
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        SavedModel model = LocalModels.train(data, LocalModels.TEXT, Optional.of(encoder));
        var origin = new ModelOrigin(new ProcessId(Kind.PROJECT, Hash.digest("p")), 1, false, new TreeMap<>());
        Path zip = folder.resolve("model.zip");

        try (var chunks = new ZipChunks(ModelFiles.installed().folder(model, origin));
                OutputStream out = Files.newOutputStream(zip)) {
            for (Optional<ByteString> chunk = chunks.next(); chunk.isPresent(); chunk = chunks.next()) {
                out.write(chunk.get().toArray());
            }
        }

        SavedModel read = ModelFolder.read(zip);
        assertThat(read.id()).isEqualTo(model.id());
        assertThat(read.frozen()).isNotEmpty();
        assertThat(read.withPlainManifest().manifest()).isEqualTo(model.manifest());
    }
}
