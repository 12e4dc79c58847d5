package computer.autonet.adapter.wasm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a module so that each machine computes the same from it, at a price that is known: every instruction takes gas, calls
 * are only so deep, memory is bounded, and there is one float that is no number. Instructions that are not known to be safe are
 * refused. Indices of what a module has stay as they are.
 */
final class Meter {
    /** Of 64 KiB each. */
    static final int MOST_PAGES = 1_024;

    /** The exported global with the gas that is left; below zero when it was not enough. */
    static final String GAS = "__gas";

    /** The exported global with the depth of calls. */
    static final String DEPTH = "__depth";

    private static final int MOST_ELEMENTS = 1 << 16;

    /** Of all tables, with one more for each table. An instance allocates them at once, and each call copies them. */
    private static final int MAX_TOTAL_ELEMENTS = 1 << 20;

    /** In an environment's type. A call or a branch moves this many values for a fixed amount of gas. */
    private static final int MAX_VALUES = 32;

    /** Functions that are added behind the module's own. */
    private static final long HELPERS = 4;

    private static final byte[] HEAD = {0, 'a', 's', 'm', 1, 0, 0, 0};
    private static final int MUTABLE = 1;
    private static final int GLOBAL_EXPORT = 3;

    /** Sections in the order in which they are written. */
    private enum Section {
        TYPES(1),
        IMPORTS(2),
        FUNCTIONS(3),
        TABLES(4),
        MEMORY(5),
        GLOBALS(6),
        EXPORTS(7),
        START(8),
        ELEMENTS(9),
        DATA_COUNT(12),
        CODE(10),
        DATA(11);

        private final int number;

        Section(int number) {
            this.number = number;
        }

        static @Nullable Section of(int number) {
            return Arrays.stream(values())
                    .filter(section -> section.number == number)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** Where a section's content begins and ends. */
    private record Range(int from, int to) {}

    /** @param raw as the module has it */
    private record Signature(byte[] parameters, byte[] results, byte[] raw) {}

    private final ModuleReader in;
    private final Collection<String> imports;
    private final Metering metering;
    private final Map<Section, Range> sections = new EnumMap<>(Section.class);
    private final List<Signature> types = new ArrayList<>();
    private final List<byte[]> addedTypes = new ArrayList<>();

    /** Types of all functions, first of those that are imported. */
    private final List<Integer> functions = new ArrayList<>();

    private int imported;

    private Meter(byte[] module, Collection<String> imports, Metering metering) {
        this.in = new ModuleReader(module);
        this.imports = imports;
        this.metering = metering;
    }

    /** @param imports what there is for modules, each as {@code module.name} */
    static byte[] rewrite(byte[] module, Collection<String> imports) throws UnusableModule {
        return rewrite(module, imports, Metering.PROGRAM);
    }

    static byte[] rewrite(byte[] module, Collection<String> imports, Metering metering) throws UnusableModule {
        return new Meter(module, imports, metering).rewrite();
    }

    private byte[] rewrite() throws UnusableModule {
        if (in.left() < HEAD.length || !Arrays.equals(in.take(HEAD.length), HEAD)) {
            throw new UnusableModule("this is no WebAssembly module of version 1", "compile your program to one");
        }
        readSections();
        readTypes();
        readImports();
        readFunctions();
        int globals = count(Section.GLOBALS);
        int helpers = functions.size();
        var added = new FunctionMeter.Added(globals, globals + 1, helpers, helpers + 1, helpers + 2, helpers + 3);
        byte[] code = code(added);
        byte[] functions = functions();
        var out = new ModuleWriter().bytes(HEAD);
        for (Section section : Section.values()) {
            byte @Nullable [] content = switch (section) {
                case TYPES -> types();
                case FUNCTIONS -> functions;
                case TABLES -> tables();
                case MEMORY -> memory();
                case GLOBALS -> globals(globals);
                case EXPORTS -> exports(added);
                case CODE -> code;
                case IMPORTS, START, ELEMENTS, DATA_COUNT, DATA -> unchanged(section);
            };
            if (content != null) {
                out.octets(section.number).sized(content);
            }
        }
        return out.toBytes();
    }

    // Reading

    private void readSections() throws UnusableModule {
        while (!in.atEnd()) {
            int number = in.octet();
            int size = in.count();
            int from = in.at();
            in.skip(size);
            if (number == 0) {
                // Names for debuggers.
                continue;
            }
            Section section = Section.of(number);
            if (section == null) {
                throw new UnusableModule(
                        "the module has section " + number, "build it for WebAssembly 1.0, without exceptions");
            }
            if (section == Section.START) {
                throw new UnusableModule(
                        "the module has a start function",
                        "export it as _initialize; AssemblyScript does so with --exportStart _initialize");
            }
            if (sections.put(section, new Range(from, from + size)) != null) {
                throw ModuleReader.broken("section " + number + " comes twice");
            }
        }
    }

    /** How many things a section has, after which the first follows; 0 if there is no such section. */
    private int count(Section section) throws UnusableModule {
        Range range = sections.get(section);
        if (range == null) {
            return 0;
        }
        in.goTo(range.from());
        return in.count();
    }

    private void readTypes() throws UnusableModule {
        for (int left = count(Section.TYPES); left > 0; left--) {
            int from = in.at();
            if (in.octet() != Opcode.FUNCTION_TYPE) {
                throw new UnusableModule("the module has types of structures", "build it without garbage collection");
            }
            byte[] parameters = in.types();
            byte[] results = in.types();
            if (metering == Metering.ENVIRONMENT && Math.max(parameters.length, results.length) > MAX_VALUES) {
                throw new UnusableModule(
                        "a type has more than " + MAX_VALUES + " parameters or results", "pass them in memory");
            }
            types.add(new Signature(parameters, results, in.between(from, in.at())));
        }
    }

    private void readImports() throws UnusableModule {
        for (int left = count(Section.IMPORTS); left > 0; left--) {
            String name = in.name() + "." + in.name();
            if (in.octet() != 0) {
                throw new UnusableModule(
                        "the module imports " + name + ", which is no function",
                        "let it have its own memory and tables");
            }
            if (!imports.contains(name)) {
                throw new UnusableModule(
                        "the module imports " + name + ", which nobody offers",
                        "a program has no clock, files or network; docs/program.md lists what there is");
            }
            functions.add(typeIndex());
            imported++;
        }
    }

    private void readFunctions() throws UnusableModule {
        for (int left = count(Section.FUNCTIONS); left > 0; left--) {
            functions.add(typeIndex());
        }
    }

    private int typeIndex() throws UnusableModule {
        int index = in.number();
        if (index < 0 || index >= types.size()) {
            throw ModuleReader.broken("a function has a type that is not there");
        }
        return index;
    }

    // Writing

    /** The index of a type, which is added if the module has none like it. */
    private int type(byte[] raw) {
        for (int i = 0; i < types.size(); i++) {
            if (Arrays.equals(types.get(i).raw(), raw)) {
                return i;
            }
        }
        for (int i = 0; i < addedTypes.size(); i++) {
            if (Arrays.equals(addedTypes.get(i), raw)) {
                return types.size() + i;
            }
        }
        addedTypes.add(raw);
        return types.size() + addedTypes.size() - 1;
    }

    private int typeOfBlock(byte[] results) {
        return type(new ModuleWriter()
                .octets(Opcode.FUNCTION_TYPE, 0)
                .sized(results)
                .toBytes());
    }

    private byte[] code(FunctionMeter.Added added) throws UnusableModule {
        int bodies = count(Section.CODE);
        if (bodies != functions.size() - imported) {
            throw ModuleReader.broken(
                    "it has " + bodies + " bodies for " + (functions.size() - imported) + " functions");
        }
        var out = new ModuleWriter().number(bodies + HELPERS);
        for (int i = 0; i < bodies; i++) {
            int size = in.count();
            int end = in.at() + size;
            Signature signature = types.get(functions.get(imported + i));
            out.sized(new FunctionMeter(in, added, metering, this::typeOfBlock)
                    .rewrite(signature.parameters().length, signature.results(), end));
        }
        // 8 bytes for 1, and a page of memory for 1,024.
        return out.sized(helper(added, Opcode.I64_SHR_U, 3))
                .sized(helper(added, Opcode.I64_SHL, 10))
                .sized(unsigned(Opcode.F32, Opcode.F32_CONVERT_I64_S, Opcode.F32_ADD))
                .sized(unsigned(Opcode.F64, Opcode.F64_CONVERT_I64_S, Opcode.F64_ADD))
                .toBytes();
    }

    /**
     * A function that rounds an unsigned number of 64 bits to a float. Chicory 1.7.5 errs there in the last bit. A large number is
     * halved, with its last bit kept so that it is rounded to the right side, and doubled afterwards.
     */
    private static byte[] unsigned(int type, int convert, int add) {
        return new ModuleWriter()
                .octets(1, 1, type)
                .octets(Opcode.LOCAL_GET, 0, Opcode.I64_CONST, 0, Opcode.I64_LT_S, Opcode.IF, type)
                .octets(Opcode.LOCAL_GET, 0, Opcode.I64_CONST, 1, Opcode.I64_SHR_U)
                .octets(Opcode.LOCAL_GET, 0, Opcode.I64_CONST, 1, Opcode.I64_AND, Opcode.I64_OR, convert)
                .octets(Opcode.LOCAL_TEE, 1, Opcode.LOCAL_GET, 1, add)
                .octets(Opcode.ELSE, Opcode.LOCAL_GET, 0, convert, Opcode.END, Opcode.END)
                .toBytes();
    }

    /** A function that takes gas for the number that it is given, and returns the number. */
    private static byte[] helper(FunctionMeter.Added added, int shift, int by) {
        return new ModuleWriter()
                .octets(0)
                .instruction(Opcode.GLOBAL_GET, added.gas())
                .instruction(Opcode.LOCAL_GET, 0)
                .octets(Opcode.I64_EXTEND_I32_U, Opcode.I64_CONST)
                .signed(by)
                .octets(shift, Opcode.I64_SUB)
                .instruction(Opcode.GLOBAL_SET, added.gas())
                .instruction(Opcode.GLOBAL_GET, added.gas())
                .octets(Opcode.I64_CONST, 0, Opcode.I64_LT_S, Opcode.IF, Opcode.NO_RESULT)
                .octets(Opcode.UNREACHABLE, Opcode.END)
                .instruction(Opcode.LOCAL_GET, 0)
                .octets(Opcode.END)
                .toBytes();
    }

    private byte[] types() {
        var out = new ModuleWriter().number((long) types.size() + addedTypes.size());
        types.forEach(type -> out.bytes(type.raw()));
        addedTypes.forEach(out::bytes);
        return out.toBytes();
    }

    private byte[] functions() {
        var out = new ModuleWriter().number(functions.size() - imported + HELPERS);
        functions.subList(imported, functions.size()).forEach(out::number);
        int charging = type(new byte[] {Opcode.FUNCTION_TYPE, 1, Opcode.I32, 1, Opcode.I32});
        return out.number(charging)
                .number(charging)
                .number(type(new byte[] {Opcode.FUNCTION_TYPE, 1, Opcode.I64, 1, Opcode.F32}))
                .number(type(new byte[] {Opcode.FUNCTION_TYPE, 1, Opcode.I64, 1, Opcode.F64}))
                .toBytes();
    }

    private byte @Nullable [] tables() throws UnusableModule {
        long total = 0;
        for (int left = count(Section.TABLES); left > 0; left--) {
            in.skip(1);
            int limits = in.octet();
            if (limits > 1) {
                throw new UnusableModule("the module has a shared or a large table", "build it for WebAssembly 1.0");
            }
            int least = in.number();
            if (least < 0 || least > MOST_ELEMENTS) {
                throw new UnusableModule(
                        "a table has " + Integer.toUnsignedString(least) + " elements",
                        "take at most " + MOST_ELEMENTS);
            }
            total += 1L + least;
            if (total > MAX_TOTAL_ELEMENTS && metering != Metering.LEGACY_PROGRAM) {
                throw new UnusableModule(
                        "the module's tables have more than " + MAX_TOTAL_ELEMENTS + " elements together",
                        "use fewer or smaller tables");
            }
            if (limits == 1) {
                in.skipNumber();
            }
        }
        return unchanged(Section.TABLES);
    }

    private byte[] memory() throws UnusableModule {
        if (count(Section.MEMORY) != 1) {
            throw new UnusableModule("the module does not have one memory", "let it have one, and export it");
        }
        int limits = in.octet();
        if (limits > 1) {
            throw new UnusableModule(
                    "the module has a shared memory, or one of 64 bits",
                    "build it for wasm32 without threads; ao's wasm64 modules do not run here, Lua sources do");
        }
        int least = in.number();
        int most = limits == 1 ? in.number() : MOST_PAGES;
        if (least < 0 || least > MOST_PAGES) {
            throw new UnusableModule(
                    "the module begins with " + Integer.toUnsignedString(least) + " pages of memory",
                    "take at most " + MOST_PAGES + " of 64 KiB");
        }
        boolean more = most < 0 || most > MOST_PAGES;
        return new ModuleWriter()
                .octets(1, 1)
                .number(least)
                .number(more ? MOST_PAGES : most)
                .toBytes();
    }

    private byte[] globals(int own) throws UnusableModule {
        var out = new ModuleWriter().number(own + 2L);
        if (own > 0) {
            count(Section.GLOBALS);
            out.bytes(in.between(in.at(), range(Section.GLOBALS).to()));
        }
        return out.octets(Opcode.I64, MUTABLE, Opcode.I64_CONST, 0, Opcode.END)
                .octets(Opcode.I32, MUTABLE, Opcode.I32_CONST, 0, Opcode.END)
                .toBytes();
    }

    private byte[] exports(FunctionMeter.Added added) throws UnusableModule {
        int own = count(Section.EXPORTS);
        int from = in.at();
        for (int left = own; left > 0; left--) {
            in.name();
            in.octet();
            in.skipNumber();
        }
        var out = new ModuleWriter().number(own + 2L);
        if (own > 0) {
            out.bytes(in.between(from, in.at()));
        }
        return out.name(GAS)
                .instruction(GLOBAL_EXPORT, added.gas())
                .name(DEPTH)
                .instruction(GLOBAL_EXPORT, added.depth())
                .toBytes();
    }

    private byte @Nullable [] unchanged(Section section) {
        return sections.containsKey(section)
                ? in.between(range(section).from(), range(section).to())
                : null;
    }

    private Range range(Section section) {
        Range range = sections.get(section);
        if (range == null) {
            throw new IllegalStateException("there is no section " + section);
        }
        return range;
    }
}
