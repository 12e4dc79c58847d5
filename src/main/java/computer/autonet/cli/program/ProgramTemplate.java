package computer.autonet.cli.program;

import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The starter files that {@code program new} writes for each language. */
enum ProgramTemplate {
    LUA("program.lua"),
    ASSEMBLYSCRIPT("index.ts", "package.json"),
    C("program.c", "build"),
    RUST("program.rs", "build");

    private final String files;

    ProgramTemplate(String... files) {
        this.files = String.join(" ", files);
    }

    List<Path> write(Path folder) throws IOException {
        if (Files.exists(folder)) {
            throw CliException.users("FILE_EXISTS", folder + " already exists", "name a new folder");
        }
        Files.createDirectories(folder);
        List<Path> written = new ArrayList<>();
        for (String file : files.split(" ", -1)) {
            Path path = folder.resolve(file);
            try (InputStream content =
                    ProgramTemplate.class.getResourceAsStream(name().toLowerCase(java.util.Locale.ROOT) + "/" + file)) {
                if (content == null) {
                    throw new IllegalStateException("this build lacks " + file + " of " + this + ": build it again");
                }
                Files.copy(content, path);
            }
            if (file.equals("build") && !path.toFile().setExecutable(true)) {
                throw new IOException(path + " cannot be made executable");
            }
            written.add(path);
        }
        return written;
    }

    /** What a user does then. */
    String next(Path folder) {
        String publish = "); then " + Program.called() + " program publish "
                + Program.word(folder.resolve("program.wasm").toString()) + " --as NAME";
        return switch (this) {
            case LUA ->
                Program.called() + " program run "
                        + Program.word(folder.resolve("program.lua").toString()) + " --as NAME";
            case ASSEMBLYSCRIPT ->
                "(cd " + Program.word(folder.toString()) + " && npm install && npm run build" + publish;
            case C, RUST -> "(cd " + Program.word(folder.toString()) + " && ./build" + publish;
        };
    }
}
