package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompiledFilesTest {
    private static final byte[] CLASSES = "classes".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path temp;

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(temp)) {
            return all.sorted().toList();
        }
    }

    private static String run(CompiledModule code) {
        var computer = new ProgramComputer(code);
        byte[] message = "{\"Tags\":[{\"name\":\"Action\",\"value\":\"Add\"}]}".getBytes(StandardCharsets.UTF_8);
        computer.begin("{}".getBytes(StandardCharsets.UTF_8), 1_000_000_000);
        var answer = computer.handle(message, 1_000_000_000);
        return answer.gas()
                + answer.fault()
                + new String(answer.reply().toArray(), StandardCharsets.UTF_8)
                + computer.root();
    }

    @Test
    void prog15AModuleIsCompiledOnceAndWhatIsKeptAnswersTheSame() throws Exception {
        byte[] module;
        try (InputStream counter = getClass().getResourceAsStream("/computer/autonet/app/bench/counter.wasm")) {
            module = counter.readAllBytes();
        }
        Optional<CompiledFiles> known = CompiledFiles.in(temp);
        assertThat(known).isPresent();
        String first = run(CompiledModule.compiled(module, known));
        assertThat(files()).hasSize(1);
        Path file = files().get(0);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        byte[] stored = Files.readAllBytes(file);
        assertThat(run(CompiledModule.compiled(module, CompiledFiles.in(temp)))).isEqualTo(first);
        assertThat(Files.getLastModifiedTime(file).toMillis()).as("it was read").isGreaterThan(1_000);

        stored[stored.length / 2] ^= 1;
        Files.write(file, stored);
        assertThat(run(CompiledModule.compiled(module, known))).isEqualTo(first);
        assertThat(Files.readAllBytes(file)).as("it was made anew").isNotEqualTo(stored);
    }

    @Test
    void prog15WhatIsDamagedOrOfAnotherModuleIsNotThere() throws IOException {
        CompiledFiles known = CompiledFiles.in(temp).orElseThrow();
        known.putIfAbsent("one", CLASSES);
        known.putIfAbsent("two", CLASSES);
        assertThat(known.get("one")).isEqualTo(CLASSES);
        assertThat(known.get("three")).isNull();
        // The file of one module under the name of the other.
        byte[] first = Files.readAllBytes(files().get(0));
        Files.write(files().get(1), first);
        assertThat(Stream.of("one", "two").filter(module -> known.get(module) != null))
                .hasSize(1);
        Files.write(files().get(0), new byte[] {1, 2, 3});
        assertThat(known.get("one")).isNull();
        assertThat(known.get("two")).isNull();
        assertThat(files()).isEmpty();
    }

    @Test
    void prog15TheOldestMakeRoom() throws IOException {
        CompiledFiles known = CompiledFiles.in(temp).orElseThrow().atMost(100);
        known.putIfAbsent("one", CLASSES);
        Files.setLastModifiedTime(files().get(0), FileTime.fromMillis(1_000));
        known.putIfAbsent("two", CLASSES);
        known.putIfAbsent("three", CLASSES);
        assertThat(known.get("one")).isNull();
        assertThat(known.get("two")).isEqualTo(CLASSES);
        assertThat(known.get("three")).isEqualTo(CLASSES);
    }
}
