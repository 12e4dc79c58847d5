package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.port.training.ModelFiles;
import java.util.function.Consumer;

/** Opens a file of prompts or texts. */
public final class TextInputs {
    private TextInputs() {}

    /** Passes on a file that can be read repeatedly, also for a pipe or an archive. */
    public static void open(ModelFiles.InputFile input, Consumer<String> progress, Consumer<DataFile> reader) {
        var given = new DataFile(
                input.path(),
                ScratchFolder.nameOf(input.path()),
                FileOptions.of(input.encoding(), input.sheet()).usedFor(FileOptions.Use.INPUTS),
                progress);
        try (var scratch = ScratchFolder.create()) {
            DataPath data = DataPath.of(given, scratch);
            reader.accept(given.at(data.file(), data.name()));
        }
    }
}
