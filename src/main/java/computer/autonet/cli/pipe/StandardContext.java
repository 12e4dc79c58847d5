package computer.autonet.cli.pipe;

import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatWriter;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.terminal.CliContext;

/** The adapters with which the program runs its commands. */
public final class StandardContext {
    private StandardContext() {}

    public static CliContext create() {
        return CliContext.of(
                new Pkcs12KeyFiles(),
                () -> DispatchingTrainer.withThreads(1),
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> new ChatWriter(new ChatEndpoint(endpoint, model, key, patience)),
                new Zstandard());
    }
}
