package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Java API of docs/java-api.md only grows. */
@Tag("compat")
class JavaApiCompatTest {
    @ParameterizedTest
    @EnumSource
    void everyReleasedSignatureIsStillThere(Released release) throws IOException {
        String[] types = Files.readString(release.file("java-api.txt")).split("\n(?=\\S)", -1);
        List<String> breaks = new ArrayList<>();
        for (String type : types) {
            List<String> lines = type.lines().map(String::strip).toList();
            breaks.addAll(breaks(lines.get(0), lines.subList(1, lines.size())));
        }
        assertThat(types).hasSizeGreaterThan(100);
        assertThat(breaks)
                .as("keep the old signature beside the new one, and give a new interface method a default")
                .isEmpty();
    }

    @Test
    void aRemovedTypeOrMethodAndANewAbstractMethodAreReported() {
        assertThat(breaks("client.Gone", List.of())).containsExactly("client.Gone was removed or moved");
        assertThat(breaks("base.Hash", List.of("String toHex()", "int toHex()")))
                .containsExactly("base.Hash lacks: int toHex()");
        assertThat(breaks("base.DeclaredKind", List.of("extensible")))
                .contains("base.DeclaredKind now requires: abstract ~base.Kind kind()");
    }

    @Test
    void aReleaseFreezesTheApiPackageAndNoInternalOne(@TempDir Path sources) throws IOException {
        for (String type : List.of(
                "api/Model", "api/package-info", "client/Client", "client/internal/Cache", "ml/model/CpuFamily")) {
            Path file = sources.resolve("computer/autonet/" + type + ".java");
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }

        assertThat(ApiSignatures.roots(sources)).containsExactlyInAnyOrder("api.Model", "client.Client");
    }

    private static List<String> breaks(String name, List<String> released) {
        Class<?> type;
        try {
            type = ApiSignatures.load(name);
        } catch (ClassNotFoundException e) {
            return List.of(name + " was removed or moved");
        }
        Set<String> callable = ApiSignatures.of(type, true).stream()
                .map(line -> line.replace("abstract ", ""))
                .collect(Collectors.toSet());
        List<String> breaks = new ArrayList<>();
        released.stream()
                .filter(line -> !callable.contains(line.replace("abstract ", "")))
                .forEach(line -> breaks.add(name + " lacks: " + line));
        // A visitor has one method for each command of its kind, and only that kind's rules implement it.
        if (released.contains("extensible") && !name.endsWith("$Visitor")) {
            ApiSignatures.of(type, false).stream()
                    .filter(line -> line.startsWith("abstract ") && !released.contains(line))
                    .forEach(line -> breaks.add(name + " now requires: " + line));
        }
        return breaks;
    }

    @Test
    void theFrozenClientExampleAndToyKindsCompileUnchanged(@TempDir Path classes) throws IOException {
        Released.compile("", classes);

        assertThat(classes.resolve("ClientExample.class")).exists();
        assertThat(classes.resolve("computer/autonet/toy/notebook/NotebookKind.class"))
                .exists();
    }
}
