package computer.autonet.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the lists of this checkout's interfaces into a folder, for {@code src/test/record-release}. */
public final class InterfaceRecorder {
    private static final Pattern CLASS_NAME = Pattern.compile("computer\\.autonet\\.[a-z0-9.]+[A-Z][\\w$]*");

    private InterfaceRecorder() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        Path folder = Path.of(arguments[0]);
        Files.write(folder.resolve("java-api.txt"), javaApi());
        Files.write(folder.resolve("error-codes.txt"), ErrorCodes.inSources());
        Files.write(folder.resolve("contract-abis.txt"), ContractAbiCompatTest.currentEntries());
        Files.write(folder.resolve("configured-classes.txt"), configuredClasses());
    }

    private static List<String> javaApi() throws IOException, ClassNotFoundException {
        List<String> roots = new ArrayList<>(ApiSignatures.roots(Path.of("src/main/java")));
        for (Path list : earlier("java-api.txt")) {
            roots.addAll(ApiSignatures.types(list));
        }
        return ApiSignatures.reachedFrom(roots).entrySet().stream()
                .map(type -> type.getKey() + "\n  " + String.join("\n  ", type.getValue()))
                .toList();
    }

    private static Set<String> configuredClasses() throws IOException {
        List<Path> files = new ArrayList<>(earlier("configured-classes.txt"));
        try (Stream<Path> resources = Files.walk(Path.of("src/main/resources"))) {
            resources.filter(file -> file.toString().matches(".*\\.(conf|xml)")).forEach(files::add);
        }
        Set<String> names = new TreeSet<>();
        for (Path file : files) {
            CLASS_NAME.matcher(Files.readString(file)).results().forEach(name -> names.add(name.group()));
        }
        return names;
    }

    private static List<Path> earlier(String name) {
        return Stream.of(Released.values())
                .map(release -> release.file(name))
                .filter(Files::exists)
                .toList();
    }
}
