package computer.autonet.ml.device;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Kernels that a driver compiles together, on their first use: a line of the resource programs.txt. */
final class KernelProgram {
    static final Map<String, KernelProgram> ALL = resource("programs.txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> new KernelProgram(List.of(line.split(" +"))))
            .collect(Collectors.toUnmodifiableMap(KernelProgram::name, program -> program));

    private final String name;
    private final int lanes;
    private final List<String> files;
    private final List<String> macros;

    private KernelProgram(List<String> fields) {
        name = fields.get(0);
        lanes = Integer.parseInt(fields.get(1));
        files = List.of(("functions," + fields.get(4)).split(","));
        macros = fields.subList(5, fields.size());
    }

    static KernelProgram named(String name) {
        return Objects.requireNonNull(ALL.get(name), name);
    }

    String name() {
        return name;
    }

    /** The items of each work-group. */
    int lanes() {
        return lanes;
    }

    /** The value of one of its macros. */
    int macro(String macro) {
        return macros.stream()
                .filter(definition -> definition.startsWith(macro + "="))
                .mapToInt(definition -> Integer.parseInt(definition.substring(macro.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    /** In OpenCL C. */
    String source() {
        return "#define LANES " + lanes + "\n"
                + Stream.concat(
                                macros.stream().map(macro -> "#define " + macro.replace('=', ' ') + "\n"),
                                files.stream().map(file -> resource(file + ".cl")))
                        .collect(Collectors.joining());
    }

    /** The same source, as src/main/ptx/build has compiled it (KERNEL-21). */
    String ptx() {
        return resource("ptx/" + name + ".ptx");
    }

    private static String resource(String path) {
        try (InputStream in = Objects.requireNonNull(KernelProgram.class.getResourceAsStream(path), path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
