package computer.autonet.cli.program;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.Ids;
import computer.autonet.port.Evaluators;
import computer.autonet.port.file.FileFormat;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.TrainedModel;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetModelRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.Model;
import computer.autonet.v1.Recipe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The module, source and tags from which a program is created. */
final class NewProgram {
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private NewProgram() {}

    /**
     * The signed item that founds it.
     *
     * @param module absent: the network's module for Lua
     * @param source runs when the program begins
     */
    static DataItem item(
            Session session, SigningKey key, Optional<String> module, Optional<Bytes> source, List<Tag> own) {
        String runs = module.orElseGet(() -> ProgramState.text(luaModule(session)));
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Module", runs)));
        if (source.isPresent()) {
            tags.add(new Tag("On-Boot", "Data"));
        }
        tags.addAll(own);
        return MessageOptions.item(key, Optional.empty(), tags, source.orElse(Bytes.EMPTY));
    }

    /** A node without proofs may have an older module. It can choose only among those that come with this program. */
    private static Hash luaModule(Session session) {
        Hash named = Ids.hash(session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                .getLuaModule());
        return !session.client().verifies() && Evaluators.isBundled(new BlobId(named))
                ? named
                : Evaluators.library("lua").orElseThrow().hash();
    }

    /** The model that it can ask, if it names a project. */
    static TrainedModel newestModel(Session session, String project) {
        Model model = session.await(session.gateway()
                        .getModel(GetModelRequest.newBuilder()
                                .setProject(Ids.toProto(session.process(Kind.PROJECT, project)))
                                .build()))
                .getModel();
        Recipe shape = model.getRecipe();
        if (shape.hasManifest()) {
            throw CliException.users(
                    "MODEL_UNUSABLE",
                    "a program can run only the built-in networks for grey images",
                    "query this model with infer or predict");
        }
        return new TrainedModel(
                new BlobId(Ids.hash(model.getId())),
                shape.getModel(),
                shape.getRows(),
                shape.getCols(),
                shape.getClasses());
    }

    /** Reads Lua source, without the byte order mark that some editors write. */
    static Bytes luaSource(Path file) {
        Optional<FileFormat> other = FileFormat.of(file);
        if (other.isPresent()) {
            throw CliException.users(
                    "FILE_UNREADABLE",
                    file + " is " + other.get().description(),
                    other.get() == FileFormat.WASM
                            ? "store it with program publish, and spawn it with --module"
                            : "name Lua source in UTF-8");
        }
        byte[] source = MessageOptions.file(file).toArray();
        int mark = BYTE_ORDER_MARK.length;
        boolean marked = Arrays.equals(Arrays.copyOf(source, mark), BYTE_ORDER_MARK);
        return Bytes.of(marked ? Arrays.copyOfRange(source, mark, source.length) : source);
    }
}
